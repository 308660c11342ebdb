package io.vertikv.transfer.compare;

import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ExtraData;
import io.vertikv.transfer.copy.ExtraDataReader;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.load.KeySelection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Compares two servers key by key, with ordinary reading commands. It scans the source and compares each key, then scans the target for keys that the
 * source lacks. The source may be live, with the target some way behind it; so a key that differs is only a suspect, and is reported if it still differs
 * each time that it is checked again. Memory does not grow with the number of keys or the size of values. Blocks; for one thread.
 */
public final class KeyComparison {
  private static final int SUSPECTS_MAX = 10_000;
  private static final int ORDERED_SUSPECTS_MAX = 1_000;
  private static final long SUSPECT_BYTES_MAX = 8 << 20;

  /**
   * @param toleranceMillis by which expiry times may differ
   * @param rechecks        how often a suspect is checked again, each time after {@code pauseMillis}
   * @param differencesMax  it stops when it has found so many
   * @param leaveOut        is not compared
   */
  public record Rules(KeySelection selection, long toleranceMillis, int rechecks, long pauseMillis,
      long differencesMax, Set<ExtraData> leaveOut) {}

  /** Is told on the comparing thread. */
  public interface Listener {
    /** @param difference one line, safe to print */
    void differs(String difference);

    /** After each page of keys. */
    default void progressed(long keys) {}

    /** @param what data that one side may hold, and why it is not compared */
    default void skipped(String what) {}
  }

  /** @param changing the difference was not the same each time */
  private record Suspect(byte[] key, String how, boolean changing) {}

  /** A database, or another key space. */
  interface Part {
    String describe(byte[] key);

    /** How each key differs; null where it does not. */
    String[] check(List<byte[]> page) throws IOException;
  }

  private final ComparedSide source;
  private final ComparedSide target;
  private final Rules rules;
  private final Listener listener;
  private List<Suspect> suspects = new ArrayList<>();
  private long suspectBytes;
  private long keys;
  private long differences;

  private KeyComparison(ComparedSide source, ComparedSide target, Rules rules, Listener listener) {
    this.source = source;
    this.target = target;
    this.rules = rules;
    this.listener = listener;
  }

  /**
   * Returns how many keys of the source were compared.
   *
   * @throws IllegalArgumentException both are the same server
   * @throws IOException              a server is out of reach, or refuses a command
   */
  public static long run(RedisServer source, RedisServer target, Rules rules, Listener listener) throws IOException {
    try (ComparedSide one = new ComparedSide(source); ComparedSide other = new ComparedSide(target)) {
      one.connect();
      other.connect();
      if (one.sharesServerWith(other))
        throw new IllegalArgumentException(source + " and " + target + " are the same server or cluster");
      return new KeyComparison(one, other, rules, listener).run();
    }
  }

  private long run() throws IOException {
    if (rules.selection.takesAll()) {
      reportLasting(() -> differing("library ", source.libraries(), target.libraries(), "the code differs"));
      reportLasting(this::differingIndexes);
      // Users come first, because many differing raw keys would end the comparison before them.
      for (ExtraData kind : ExtraData.ALL.reversed()) compare(kind);
    }
    Set<Integer> databases = new TreeSet<>(source.databases());
    databases.addAll(target.databases());
    for (int db : databases) {
      if (!rules.selection.takes(db) || !wantsMore()) continue;
      if (!target.hasDatabase(db)) reportAll(db, source, "only at the source; the target has no such database");
      else if (!source.hasDatabase(db)) reportAll(db, target, "only at the target; the source has no such database");
      else compareDatabase(db);
    }
    return keys;
  }

  private boolean wantsMore() { return differences < rules.differencesMax; }

  private void report(String difference) {
    if (wantsMore()) listener.differs(difference);
    differences++;
  }

  private void report(Part part, byte[] key, String how) { report(part.describe(key) + ": " + how); }

  private List<String> differingIndexes() throws IOException {
    boolean exact = source.isVertikv() && target.isVertikv();
    Optional<Map<String, byte[]>> one = IndexComparison.describe(source, exact);
    Optional<Map<String, byte[]>> other = IndexComparison.describe(target, exact);
    if (one.isPresent() && other.isPresent())
      return differing("index ", one.get(), other.get(), "the definitions differ");
    listener.skipped("search indexes, because a user may not read their definitions");
    return List.of();
  }

  private void compare(ExtraData kind) throws IOException {
    if (!source.isVertikv() && !target.isVertikv()) return;
    boolean both = source.isVertikv() && target.isVertikv();
    if (rules.leaveOut.contains(kind)) {
      listener.skipped(kind + ", because of --leave-out");
    } else if (kind == ExtraData.USERS) {
      if (both) reportLasting(() -> differing("user ", users(source), users(target), "the rules or passwords differ"));
      else listener.skipped("users, because Redis writes the same rules in other words");
    } else if (source.hides(kind.keys().space()) || target.hides(kind.keys().space())) {
      listener.skipped(kind + ", because a user may not run " + kind.keys().space().command("SCAN"));
    } else if (both) {
      for (KeyRange range : kind.keys().ranges()) compareRange(kind.keys().space(), range);
    } else {
      (source.isVertikv() ? source : target).ask(link -> ExtraDataReader.find(link, kind.keys()))
          .ifPresent(found -> report(found + ": only at the " + (source.isVertikv() ? "source" : "target")
              + "; Redis cannot hold them. To accept that, give --leave-out " + kind));
    }
  }

  private static Map<String, byte[]> users(ComparedSide side) throws IOException {
    Map<String, byte[]> users = new TreeMap<>();
    side.ask(ExtraDataReader::users).forEach((name, line) -> users.put(name, line.getBytes(StandardCharsets.UTF_8)));
    return users;
  }

  private void compareRange(OrderedKeySpace space, KeyRange range) throws IOException {
    RangeComparison part = new RangeComparison(source, target, space, rules.toleranceMillis);
    for (byte[] from = range.start(); from != null && wantsMore();) {
      RangeComparison.Step step = part.step(new KeyRange(from, range.end()));
      keys += step.sourceKeys();
      for (RangeComparison.Outcome outcome : step.outcomes()) suspect(outcome.key(), outcome.how());
      // Each of these keys is checked again in round trips of its own, so fewer are collected.
      endPage(part, ORDERED_SUSPECTS_MAX);
      from = step.next();
    }
    recheck(part);
  }

  private List<byte[]> selected(int db, List<byte[]> page) {
    return page.stream().filter(key -> rules.selection.takes(db, key, null)).toList();
  }

  private void reportAll(int db, ComparedSide side, String how) throws IOException {
    side.scan(db, page -> {
      for (byte[] key : selected(db, page)) report(new Database(db), key, how);
      return wantsMore();
    });
  }

  private void compareDatabase(int db) throws IOException {
    source.scan(db, page -> {
      List<byte[]> wanted = selected(db, page);
      keys += wanted.size();
      return comparePage(db, wanted, KeyCheck::first);
    });
    if (wantsMore()) target.scan(db, page -> comparePage(db, selected(db, page), KeyCheck::firstUnlessAtSource));
    recheck(new Database(db));
  }

  private boolean comparePage(int db, List<byte[]> page, Function<KeyCheck, CheckStep> first) throws IOException {
    String[] outcomes = check(db, page, first);
    for (int i = 0; i < outcomes.length; i++) suspect(page.get(i), outcomes[i]);
    endPage(new Database(db), SUSPECTS_MAX);
    return wantsMore();
  }

  /** @param how null: the key does not differ */
  private void suspect(byte[] key, String how) {
    if (how == null) return;
    suspects.add(new Suspect(key, how, false));
    suspectBytes += key.length + how.length();
  }

  private void endPage(Part part, int suspectsMax) throws IOException {
    if (suspects.size() >= suspectsMax || suspectBytes >= SUSPECT_BYTES_MAX) recheck(part);
    listener.progressed(keys);
  }

  private void recheck(Part part) throws IOException {
    for (int round = 0; round < rules.rechecks && !suspects.isEmpty(); round++) {
      ClusterLink.pause(rules.pauseMillis);
      String[] outcomes = part.check(suspects.stream().map(Suspect::key).toList());
      List<Suspect> still = new ArrayList<>();
      for (int i = 0; i < outcomes.length; i++) {
        Suspect before = suspects.get(i);
        if (outcomes[i] != null)
          still.add(new Suspect(before.key, outcomes[i], before.changing || !outcomes[i].equals(before.how)));
      }
      suspects = still;
    }
    for (Suspect each : suspects) report(part, each.key, each.how + (each.changing ? " (it keeps changing)" : ""));
    suspects.clear();
    suspectBytes = 0;
  }

  private String[] check(int db, List<byte[]> page, Function<KeyCheck, CheckStep> first) throws IOException {
    return new CheckPipeline(source, target, db).run(page,
        key -> first.apply(new KeyCheck(source, target, key, rules.toleranceMillis)));
  }

  private final class Database implements Part {
    private final int db;

    Database(int db) { this.db = db; }

    @Override
    public String describe(byte[] key) { return "db " + db + " " + ReplyValues.name(key); }

    @Override
    public String[] check(List<byte[]> page) throws IOException {
      return KeyComparison.this.check(db, page, KeyCheck::first);
    }
  }

  /** Reports the differences that are still there at the last recheck. */
  private void reportLasting(ClusterLink.Attempt<List<String>> differing) throws IOException {
    List<String> found = differing.run();
    for (int round = 0; round < rules.rechecks && !found.isEmpty(); round++) {
      ClusterLink.pause(rules.pauseMillis);
      found = differing.run();
    }
    found.forEach(this::report);
  }

  private static List<String> differing(String kind, Map<String, byte[]> one, Map<String, byte[]> other,
      String unequal) {
    Set<String> names = new TreeSet<>(one.keySet());
    names.addAll(other.keySet());
    return names.stream().filter(name -> !Arrays.equals(one.get(name), other.get(name)))
        .map(name -> kind + name + ": " + (!other.containsKey(name)
            ? "only at the source"
            : !one.containsKey(name) ? "only at the target" : unequal))
        .toList();
  }
}
