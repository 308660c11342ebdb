package io.vertikv.proof.chaos.side;

import java.util.List;
import java.util.Map;

/** Clients beside the {@code Load}, who are judged by something else than a history of requests and answers. */
public interface SideLoad {
  /** What was found so far. Any thread. */
  List<String> problems();

  /** Counts of requests that have had their intended effect, by name. Each count keeps rising while the nodes are well. Any thread. */
  Map<String, Long> successes();

  /** Ends what is under way and judges it; the servers must be well by now. Says what was done. */
  String finish() throws InterruptedException;

  /** Ends without a word. Harmless after {@link #finish}. */
  void abandon();
}
