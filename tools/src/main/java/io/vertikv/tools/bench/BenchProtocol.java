package io.vertikv.tools.bench;

import io.vertikv.tools.bench.keys.KeyGenerator;
import java.util.random.RandomGenerator;

/** What the clients of a test ask, in the protocol of the server. */
interface BenchProtocol {
  /** Of the test, for its reader. */
  String name();

  /** Starts to open the client's connection, and tells the client the outcome. So many requests go out at a time, usually. */
  void connect(Loops loops, Target target, BenchClient client, KeyGenerator keys, RandomGenerator random,
      int requestsUsual);
}
