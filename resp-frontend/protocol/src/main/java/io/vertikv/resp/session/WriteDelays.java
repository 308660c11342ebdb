package io.vertikv.resp.session;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The keys whose writers must wait at this node, because work that follows their writes is behind. Any thread. */
public final class WriteDelays {
  private record Waiting(List<byte[]> headers, Runnable resume) {}

  private final Map<Object, Predicate<byte[]>> bySource = new LinkedHashMap<>();
  /** At most one for each connection. */
  private final List<Waiting> waiting = new ArrayList<>();
  private volatile boolean active;

  /** Replaces what the source has said before. @param headers tests the header of a key, and must not block; null: no key is delayed */
  public synchronized void set(Object source, Predicate<byte[]> headers) {
    if (headers == null) bySource.remove(source);
    else bySource.put(source, headers);
    active = !bySource.isEmpty();
    waiting.removeIf(each -> {
      boolean isFree = !delays(each.headers);
      if (isFree) each.resume.run();
      return isFree;
    });
  }

  /** False: no command need ask. */
  public boolean isActive() { return active; }

  /** True: the writer of these keys must wait. @param resume runs on any thread then; must not block */
  public synchronized boolean await(List<byte[]> headers, Runnable resume) {
    return delays(headers) && waiting.add(new Waiting(headers, resume));
  }

  private boolean delays(List<byte[]> headers) {
    return bySource.values().stream().anyMatch(delayed -> headers.stream().anyMatch(delayed));
  }
}
