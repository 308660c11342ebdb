package io.vertikv.proof.chaos.side;

import java.util.List;

/** Clients beside the {@code Load}, who are judged by something else than a history of requests and answers. */
public interface SideLoad {
  /** What was found so far. Any thread. */
  List<String> problems();

  /** How many requests have had their intended effect so far. Any thread. */
  long successes();

  /** Ends what is under way and judges it; the servers must be well by now. Says what was done. */
  String finish() throws InterruptedException;

  /** Ends without a word. Harmless after {@link #finish}. */
  void abandon();
}
