package io.vertikv.proof.search;

import io.vertikv.proof.chaos.cluster.IndexDamage;
import io.vertikv.proof.run.ChildCgroup;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.tools.Main;
import io.vertikv.tools.bench.ProcessUsage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A single node that is told how much memory it has, and is held to that by a cgroup where the user may create one. */
final class LimitedNode implements AutoCloseable {
  /** A lease would keep every change of the load. */
  private static final Shape SHAPE = Shape.PRODUCTION.withoutLease();
  private static final int CLIENTS = 4;
  private static final int IDLE_SECONDS_MAX = 300;

  private final NodeProcess process;
  private final Path data;
  private final int memoryMebibytes;
  private Optional<ChildCgroup> group = Optional.empty();
  private int port;

  /** Launches the process; {@link #awaitServing} must follow at once. */
  LimitedNode(Path folder, int memoryMebibytes) throws IOException {
    this.memoryMebibytes = memoryMebibytes;
    data = folder.resolve("data");
    process = NodeProcess.launch(Main.class, NodeProcess.memoryFlags(memoryMebibytes / 4, folder), data,
        folder.resolve("node.log"), SHAPE.flags(List.of("--bind", "127.0.0.1")));
  }

  /** A cgroup counts only what its process takes after joining, so the process joins before Java has started. */
  void awaitServing() throws IOException, InterruptedException {
    group = ChildCgroup.ofMemory(ProcessHandle.of(process.pid()).orElseThrow(), memoryBytes());
    port = process.awaitPort();
    SHAPE.establish(List.of(port), process.adminPort());
  }

  long memoryBytes() {
    return (long) memoryMebibytes << 20;
  }

  String limits() {
    return "one node with %s; it plans with %d MiB, of which %d are its heap; %s".formatted(SHAPE, memoryMebibytes,
        memoryMebibytes / 4, group.isPresent()
            ? "a cgroup limits all its memory to that, with the page cache"
            : "this user may create no cgroup, so neither its native memory nor the page cache is limited");
  }

  RespWire connect() throws IOException {
    return SHAPE.login().connect(port);
  }

  ParallelClients clients() {
    return new ParallelClients(port, SHAPE.login(), CLIENTS);
  }

  /** Waits for merges and compactions, and returns the CPU time of the process. */
  long cpuNanosWhenIdle() throws InterruptedException {
    process.awaitIdle(IDLE_SECONDS_MAX);
    return ProcessUsage.of(process.pid()).cpuNanos();
  }

  ProcessCounts counts() throws IOException, InterruptedException {
    return ProcessCounts.of(process.pid());
  }

  long indexBytes() {
    return bytesIn(data.resolve(IndexDamage.FOLDER).toFile());
  }

  /** The node deletes files meanwhile; {@link File} gives those a length of 0, where {@code Files.walk} would throw. */
  private static long bytesIn(File file) {
    File[] children = file.listFiles();
    return children == null ? file.length() : Stream.of(children).mapToLong(LimitedNode::bytesIn).sum();
  }

  @Override
  public void close() throws IOException {
    Optional<ProcessHandle> running = ProcessHandle.of(process.pid());
    process.close();
    running.ifPresent(handle -> handle.onExit().join());
    if (group.isPresent()) group.get().close();
  }
}
