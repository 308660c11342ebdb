package io.vertikv.proof.crash;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Everything in a server at rest: the elements under each key. */
record Contents(Map<String, List<String>> keys) {
  static final Contents NOTHING = new Contents(Map.of());

  private static final int KEYS_AT_ONCE = 200;

  /** Reads all there is, found by SCAN; DBSIZE must count the same. */
  static Contents read(int port) throws IOException {
    return read(port, _ -> false);
  }

  /** Reads all keys except those of another load. */
  static Contents read(int port, Predicate<String> foreign) throws IOException {
    try (RespWire wire = Credentials.APP.connect(port)) {
      Set<String> all = scan(wire);
      if (!wire.ask("DBSIZE").equals(new WireReply.Number(all.size())))
        throw new TrialFailed("SCAN finds " + all.size() + " keys, DBSIZE says " + wire.ask("DBSIZE"));
      List<String> names = all.stream().filter(foreign.negate()).toList();
      Map<String, List<String>> keys = new HashMap<>();
      for (int from = 0; from < names.size(); from += KEYS_AT_ONCE)
        read(wire, names.subList(from, Math.min(names.size(), from + KEYS_AT_ONCE)), keys);
      return new Contents(keys);
    }
  }

  List<String> of(String key) { return keys.getOrDefault(key, List.of()); }

  private static Set<String> scan(RespWire wire) throws IOException {
    Set<String> names = new LinkedHashSet<>();
    String cursor = "0";
    do {
      WireReply answer = wire.ask("SCAN", cursor, "COUNT", "1000");
      if (!(answer instanceof WireReply.Items page) || page.values().size() != 2
          || !(page.values().getFirst() instanceof WireReply.Text next)
          || !(page.values().getLast() instanceof WireReply.Items found))
        throw new TrialFailed("SCAN was answered " + answer);
      cursor = next.value();
      for (WireReply name : found.values()) if (name instanceof WireReply.Text text) names.add(text.value());
    } while (!cursor.equals("0"));
    return names;
  }

  private static void read(RespWire wire, List<String> names, Map<String, List<String>> into) throws IOException {
    List<KeyType> kinds = new ArrayList<>();
    for (String name : names) {
      KeyType kind = KeyType.of(name);
      kinds.add(kind);
      wire.write(kind.reading(name));
    }
    wire.flush();
    for (int i = 0; i < names.size(); i++) into.put(names.get(i), kinds.get(i).elements(names.get(i), wire.read()));
  }
}
