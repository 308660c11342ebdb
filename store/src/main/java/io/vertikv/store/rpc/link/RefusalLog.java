package io.vertikv.store.rpc.link;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * What the log says of those who are not let in: who tries again and again is named once, and then once a minute with how
 * often. Of more kinds than can be told apart only the number is said.
 */
final class RefusalLog {
  static final int KINDS_MAX = 100;
  private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private record Kind(String host, String reason) {}

  private static final class Repeats {
    private long toldNanos;
    private long count;
  }

  private final Consumer<String> log;
  private final Map<Kind, Repeats> kinds = new HashMap<>();
  private final Repeats others = new Repeats();

  RefusalLog(Consumer<String> log) { this.log = log; }

  /** @param remote its address; behind the last colon is the port, another one for each try */
  void refused(String remote, String reason, long nowNanos) {
    int port = remote.lastIndexOf(':');
    Kind kind = new Kind(port < 0 ? remote : remote.substring(0, port), reason);
    Repeats known = kinds.get(kind);
    if (known != null) {
      known.count++;
    } else if (kinds.size() < KINDS_MAX) {
      Repeats first = new Repeats();
      first.toldNanos = nowNanos;
      kinds.put(kind, first);
      log.accept("refused the connection from " + remote + ": " + reason);
    } else {
      if (others.count++ == 0) others.toldNanos = nowNanos;
    }
  }

  /** Now and then. Who has not come back for a minute is forgotten. */
  void tell(long nowNanos) {
    if (kinds.isEmpty()) return;
    kinds.forEach((kind, repeats) -> {
      if (repeats.count > 0 && isDue(repeats, nowNanos))
        log.accept("refused " + repeats.count + " more connections from " + kind.host + ": " + kind.reason);
    });
    kinds.values().removeIf(repeats -> repeats.count == 0 && isDue(repeats, nowNanos));
    kinds.values().stream().filter(repeats -> isDue(repeats, nowNanos)).forEach(repeats -> begin(repeats, nowNanos));
    if (others.count == 0 || !isDue(others, nowNanos)) return;
    log.accept("refused " + others.count + " more connections, for other reasons or from elsewhere");
    begin(others, nowNanos);
  }

  private static boolean isDue(Repeats repeats, long nowNanos) { return nowNanos - repeats.toldNanos >= PAUSE_NANOS; }

  private static void begin(Repeats repeats, long nowNanos) {
    repeats.toldNanos = nowNanos;
    repeats.count = 0;
  }
}
