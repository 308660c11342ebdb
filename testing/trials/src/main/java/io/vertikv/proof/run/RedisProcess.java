package io.vertikv.proof.run;

import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A Redis or Valkey server of this machine, started on throw-away data. */
public final class RedisProcess implements AutoCloseable {
  private static final int START_SECONDS = 20;
  private static final int LOOK_MILLIS = 20;

  private final Process process;
  private final Path folder;
  private final InetSocketAddress address;

  private RedisProcess(Process process, Path folder, InetSocketAddress address) {
    this.process = process;
    this.folder = folder;
    this.address = address;
  }

  /**
   * Returns when it takes connections.
   *
   * @param options further words of its command line; they override the defaults
   */
  public static RedisProcess start(Path program, String... options) throws IOException, InterruptedException {
    return start(program, freePort(), options);
  }

  /** The same on this port. */
  public static RedisProcess start(Path program, int port, String... options) throws IOException, InterruptedException {
    return start(Files.createTempDirectory("vertikv-redis"), port, List.of(program.toString()), options);
  }

  /** The same program as a Sentinel, which watches nothing until it is sent SENTINEL MONITOR. */
  public static RedisProcess sentinel(Path program) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("vertikv-sentinel");
    return start(folder, freePort(),
        List.of(program.toString(), Files.createFile(folder.resolve("sentinel.conf")).toString()),
        "--sentinel");
  }

  /** The options that load these modules. */
  public static String[] loading(List<Path> modules) {
    return modules.stream().flatMap(module -> Stream.of("--loadmodule", module.toAbsolutePath().toString()))
        .toArray(String[]::new);
  }

  private static int freePort() throws IOException { return ChaosPorts.free(1).getFirst().redis(); }

  private static RedisProcess start(Path folder, int port, List<String> program, String... options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("--port", "" + port, "--bind", "127.0.0.1", "--save", "",
        "--appendonly", "no", "--dir", folder.toString()));
    command.addAll(List.of(options));
    Process process = new ProcessBuilder(command).redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroy, "redis-stop")); // Ctrl-C closes nothing
    RedisProcess redis = new RedisProcess(process, folder,
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
    while (!redis.answers()) {
      if (!process.isAlive() || System.nanoTime() - untilNanos > 0)
        throw new IOException(program.getFirst() + " does not serve; see " + folder.resolve("output"));
      Thread.sleep(LOOK_MILLIS);
    }
    return redis;
  }

  private boolean answers() {
    try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
      return socket.isConnected();
    } catch (IOException notYet) {
      return false;
    }
  }

  public InetSocketAddress address() { return address; }

  public int port() { return address.getPort(); }

  public long pid() { return process.pid(); }

  /** Where it writes its RDB and append only files. */
  public Path folder() { return folder; }

  @Override
  public void close() throws IOException {
    process.destroy();
    process.onExit().join();
    Folders.delete(folder);
  }
}
