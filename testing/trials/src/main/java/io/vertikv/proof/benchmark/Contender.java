package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.IdleProcesses;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.tools.bench.ProcessUsage;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A running server or cluster of a {@link Competitor}. All methods block.
 *
 * @param port takes the load
 * @param otherPort of a follower or replica; on a single server the same as {@code port}
 * @param allPorts those over which a {@linkplain BenchmarkLoad#atAllNodes load at all nodes} is spread
 */
record Contender(String name, boolean isPeer, int port, int otherPort, List<Long> pids, List<Integer> allPorts,
    Credentials login) {
  Contender(String name, boolean isPeer, int port, int otherPort, List<Long> pids) {
    this(name, isPeer, port, otherPort, pids, List.of(port), Credentials.NONE);
  }

  /** The same servers, with the load at that port, under another name. */
  Contender as(String label, int loadPort) {
    return new Contender(label, isPeer, loadPort, otherPort, pids, List.of(loadPort), login);
  }

  Contender withLogin(Credentials credentials) {
    return new Contender(name, isPeer, port, otherPort, pids, allPorts, credentials);
  }

  Contender withPids(List<Long> processIds) {
    return new Contender(name, isPeer, port, otherPort, processIds, allPorts, login);
  }

  /** Fails on an error reply. */
  WireReply ask(String... command) throws IOException {
    try (RespWire wire = login.connect(port)) {
      WireReply reply = wire.ask(command);
      if (reply instanceof WireReply.Failure(String message))
        throw new TrialFailed(name + " refuses " + command[0] + ": " + message);
      return reply;
    }
  }

  /** Returns the script's digest. */
  String loadScript(String source) throws IOException {
    return WireReply.text(ask("SCRIPT", "LOAD", source));
  }

  String info(String section) throws IOException { return ((WireReply.Text) ask("INFO", section)).value(); }

  /** The node, counted from 0, that has this store. All nodes before it must run. */
  int nodeOfStore(long store) throws IOException {
    for (int node = 0; node < allPorts.size(); node++)
      if (as(name, allPorts.get(node)).info("replication").lines().anyMatch(("raft_store:" + store)::equals))
        return node;
    throw new TrialFailed("no node of " + name + " has store " + store);
  }

  long cpuNanos() { return LongStream.of(cpuNanosByProcess()).sum(); }

  long[] cpuNanosByProcess() { return pids.stream().mapToLong(pid -> ProcessUsage.of(pid).cpuNanos()).toArray(); }

  /** Waits for background work such as compactions, but no longer than this. */
  void awaitIdle(int secondsMax) throws InterruptedException {
    IdleProcesses.await(pids, secondsMax);
  }
}
