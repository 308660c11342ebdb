package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Counts the round trips between nodes that a request takes: its latency over delayed links, divided by their round trip.
 *
 * @param samples requests that are sent one after the other
 */
record LoneClient(int roundTripMillis, int samples) {
  /** A script that writes both its keys. */
  private static final String TWO_KEYS = "redis.call('INCR',KEYS[2]) return redis.call('INCR',KEYS[1])";

  /** @param <E> what sending may throw */
  @FunctionalInterface
  interface Sample<E extends Exception> {
    /** @param number from 0 */
    void send(int number) throws E;
  }

  /** The median of the samples. */
  <E extends Exception> double roundTrips(Sample<E> sample) throws E {
    double[] millis = new double[samples];
    for (int n = 0; n < samples; n++) {
      long startNanos = System.nanoTime();
      sample.send(n);
      millis[n] = (System.nanoTime() - startNanos) / 1e6;
    }
    return Median.of(Arrays.stream(millis)) / roundTripMillis;
  }

  /**
   * Sends one pipeline, and fails on an error reply.
   *
   * @param commands with tabs between their arguments
   */
  static void send(RespWire wire, List<String> commands) throws IOException {
    for (String command : commands) wire.write(List.of(command.split("\t", -1)));
    wire.flush();
    for (String command : commands)
      if (wire.read() instanceof WireReply.Failure(String message)) throw new TrialFailed(command + ": " + message);
  }

  /** The script on two keys, for {@link #send}. */
  static List<String> script(String first, String second) {
    return List.of("EVAL\t" + TWO_KEYS + "\t2\t" + first + "\t" + second);
  }
}
