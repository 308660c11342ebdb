package io.vertikv.proof.differential;

import io.vertikv.proof.chaos.cluster.ChaosPorts;
import io.vertikv.tools.folder.Folders;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A redis-server of this machine, started on throw-away data. */
final class RedisProcess implements AutoCloseable {
  private static final String VERSION = "7.2";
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

  /** The first on the PATH that is of the version which this server follows: others answer other things. */
  static Optional<Path> installed() throws IOException {
    for (String folder : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)) {
      Path program = Path.of(folder, "redis-server");
      if (Files.isExecutable(program) && version(program).contains(" v=" + VERSION + ".")) return Optional.of(program);
    }
    return Optional.empty();
  }

  private static String version(Path program) throws IOException {
    Process asked = new ProcessBuilder(program.toString(), "--version").redirectErrorStream(true).start();
    return new String(asked.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /** Returns when it takes connections. */
  static RedisProcess start(Path program) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("vertikv-redis");
    int port = ChaosPorts.free(1).getFirst().redis();
    List<String> command = List.of(program.toString(), "--port", "" + port, "--bind", "127.0.0.1", "--save", "",
        "--appendonly", "no", "--dir", folder.toString());
    Process process = new ProcessBuilder(command).redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroy, "redis-stop")); // Ctrl-C closes nothing
    RedisProcess redis = new RedisProcess(process, folder,
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
    while (!redis.answers()) {
      if (!process.isAlive() || System.nanoTime() - untilNanos > 0)
        throw new IOException(program + " does not serve; see " + folder.resolve("output"));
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

  InetSocketAddress address() { return address; }

  @Override
  public void close() throws IOException {
    process.destroy();
    process.onExit().join();
    Folders.delete(folder);
  }
}
