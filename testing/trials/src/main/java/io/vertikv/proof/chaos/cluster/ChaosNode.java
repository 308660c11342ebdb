package io.vertikv.proof.chaos.cluster;

import io.vertikv.proof.chaos.net.FaultProxy;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.NodePool;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** One node: its folder and ports stay, its processes come and go. Used by one thread at a time. */
public final class ChaosNode {
  private static final NodePool POOL = new NodePool(NodeLauncher.JAVA_FLAGS);

  private final int index;
  private final ChaosPorts ports;
  private final Path data;
  private final Path output;
  private final FaultProxy proxy;
  private NodeLauncher launcher;
  private Program program;
  /** Replaces the program and the flags for Java, unless it is empty. */
  private List<String> ownCommand = List.of();
  private List<String> javaFlags = NodeLauncher.JAVA_FLAGS;
  private NodeProcess process;
  private boolean expected;
  private Optional<SmallDisk> disk = Optional.empty();
  private Optional<FaultSwitches> switches = Optional.empty();

  ChaosNode(int index, ChaosPorts ports, Path folder, FaultProxy proxy, NodeLauncher launcher, Program program) {
    this.index = index;
    this.ports = ports;
    this.data = folder.resolve("node" + (index + 1));
    this.output = folder.resolve("node" + (index + 1) + ".log");
    this.proxy = proxy;
    this.launcher = launcher;
    this.program = program;
  }

  public int index() { return index; }

  /** As people count. */
  public String name() {
    return "node " + (index + 1);
  }

  public int redisPort() { return ports.redis(); }

  /** Its own, past the proxy. */
  public int nodePort() { return ports.node(); }

  /** Of its present process. */
  public long pid() {
    return process.pid();
  }

  /** What it says of itself; empty when it is not up or does not answer. */
  public Optional<NodeState> state() {
    return isUp() ? NodeState.of(ports.redis(), launcher.defaultLogin()) : Optional.empty();
  }

  /** Asks for up to a minute, since a busy node may not answer within the second that {@link #state} waits. */
  public long storeId() {
    long untilNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    do {
      Optional<NodeState> state = state();
      if (state.isPresent()) return state.get().store();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    } while (System.nanoTime() - untilNanos < 0);
    throw new ChaosFailed(name() + " does not answer");
  }

  /** A new connection, logged in as the cluster's {@link Shape} says. */
  public RespWire connect() throws IOException {
    return launcher.shape().login().connect(ports.redis());
  }

  Credentials defaultLogin() { return launcher.defaultLogin(); }
  public int adminPort() { return ports.admin(); }
  public String adminAddress() { return "127.0.0.1:" + ports.admin(); }

  /** For operators; close it. */
  public AdminPort admin() {
    return new AdminPort(ports.admin(), launcher.defaultLogin());
  }

  public FaultProxy proxy() { return proxy; }

  /** Its data lies on this disk; before the first start. */
  void on(SmallDisk small) {
    disk = Optional.of(small);
  }

  public boolean hasSmallDisk() { return disk.isPresent(); }

  public Path data() { return data; }

  /** What it has printed in all its lives. */
  public Path output() { return output; }

  /** From its next start on it runs this. */
  public void run(Program next) { program = next; }

  /** From its next start on, these words precede {@code start}, such as the path of a bin/vertikv. */
  public void runCommand(List<String> words) {
    ownCommand = words;
  }

  /** From its next start on it has these settings too. */
  public void configure(String... settings) {
    launcher = launcher.with(List.of(settings));
  }

  /** From its next start on, instead of the usual limits of memory. */
  public void useJavaFlags(List<String> flags) {
    javaFlags = flags;
  }

  /** From its next start on, beside its other flags for Java. */
  public void addJavaFlag(String flag) {
    javaFlags = Stream.concat(javaFlags.stream(), Stream.of(flag)).toList();
  }

  public void start() throws IOException {
    List<String> arguments = launcher.arguments(ports, proxy.port(), data);
    if (ownCommand.isEmpty() && switches.isEmpty() && disk.isEmpty() && POOL.takes(program, javaFlags, arguments)) {
      process = process == null ? POOL.launch(arguments, output) : POOL.launchInNewProcess(arguments, output);
    } else {
      List<String> command = new ArrayList<>(switches.map(FaultSwitches::commandPrefix).orElse(List.of()));
      command.addAll(ownCommand.isEmpty() ? program.command(javaFlags, List.of()) : ownCommand);
      command.addAll(arguments);
      process = NodeProcess.launch(command, output);
    }
    expected = true;
  }

  public void awaitReady() throws InterruptedException {
    try {
      process.awaitPort();
    } catch (RuntimeException failed) {
      throw new ChaosFailed(name() + " (" + output + ")", failed);
    }
  }

  /** See {@link NodeProcess#awaitServing}. */
  static void awaitReady(List<ChaosNode> nodes) throws InterruptedException {
    try {
      NodeProcess.awaitServing(nodes.stream().map(node -> node.process).toList());
    } catch (TrialFailed failed) {
      throw new ChaosFailed("the cluster is incomplete", failed);
    }
  }

  public boolean isUp() { return process != null && process.isAlive(); }

  /** It was started, and neither stopped nor killed since. */
  public boolean isExpected() { return expected; }

  /** It should be there and is not. */
  public boolean hasEndedByItself() {
    return expected && !process.isAlive();
  }

  public void kill() throws InterruptedException {
    expected = false;
    process.kill();
  }

  /** SIGTERM; it must end in peace. */
  public void stop() throws InterruptedException {
    expected = false;
    int code = process.terminate();
    if (code != 0) throw new ChaosFailed(name() + " ended with code " + code + " on SIGTERM, see " + output);
  }

  /** It is to end by itself; returns the exit code. */
  public int awaitEnd() throws InterruptedException {
    expected = false;
    return process.awaitEnd();
  }

  public void pause() throws IOException, InterruptedException { signal("-STOP"); }

  public void resume() throws IOException, InterruptedException { signal("-CONT"); }

  private void signal(String name) throws IOException, InterruptedException {
    if (process.isAlive()) ShellCommand.run(List.of("kill", name, Long.toString(process.pid())));
  }

  /** Copies its folder, without the large reserve file. If the node is paused, that is like a snapshot of its disk. */
  public void copyData(Path copy) throws IOException {
    try (Stream<Path> entries = Files.list(data)) {
      Files.createDirectories(copy);
      for (Path entry : entries.filter(each -> !each.endsWith("RESERVE")).toList())
        Folders.copy(entry, copy.resolve(entry.getFileName()));
    }
  }

  /** Replaces its folder by a copy. The node must be down. */
  public void restoreData(Path copy) throws IOException {
    Folders.delete(data);
    Folders.copy(copy, data);
  }

  public void fillDisk() throws IOException { disk.orElseThrow().fill(); }

  public void freeDisk() throws IOException { disk.orElseThrow().release(); }

  void preload(FaultLibrary library) throws IOException {
    switches = Optional.of(new FaultSwitches(library, data.resolveSibling(data.getFileName() + ".faults")));
  }

  /** The faults of its syncs and its clock. Needs {@link ChaosCluster#preloadFaults}. */
  public FaultSwitches faults() {
    return switches.orElseThrow(() -> new ChaosFailed("the fault library is not loaded into " + name()));
  }

  /** Its present process gets a tenth of a processor, until the result is closed. */
  public Starvation starve() throws IOException {
    return Starvation.of(runningProcess());
  }

  /** The node's process is stopped and continued in turns, until the result is closed. */
  public Starvation stopInTurns(Duration stopped, Duration running) throws IOException {
    return Starvation.Signals.of(runningProcess(), stopped, running);
  }

  private ProcessHandle runningProcess() {
    return ProcessHandle.of(pid()).orElseThrow(() -> new ChaosFailed(name() + " is not running"));
  }

  /** Ends these nodes at the same time, without regard for what they are doing. */
  static void closeAll(List<ChaosNode> nodes) throws IOException {
    List<ChaosNode> started = nodes.stream().filter(node -> node.process != null).toList();
    List<NodeProcess> processes = started.stream().map(node -> node.process).toList();
    for (ChaosNode node : nodes) {
      node.expected = false;
      node.process = null;
      node.proxy.close();
    }
    try {
      NodeProcess.release(processes);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    for (ChaosNode node : started) if (node.disk.isPresent()) node.disk.get().close();
  }
}
