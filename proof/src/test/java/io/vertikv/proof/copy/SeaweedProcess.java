package io.vertikv.proof.copy;

import io.vertikv.proof.chaos.cluster.ChaosPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The S3 server of SeaweedFS on loopback. It can be stopped and started again on the same data and ports. */
final class SeaweedProcess implements AutoCloseable {
  private static final List<String> SERVERS = List.of("s3", "master", "volume", "filer");
  private static final long POLL_MILLIS = 50;
  private static final String USERS = """
                                      {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
                                        "credentials": [{"accessKey": "test", "secretKey": "test-secret"}]}]}""";

  private final List<String> command;
  private final Path folder;
  private final int port;
  private Process process;

  SeaweedProcess(Path program, Path folder) throws IOException {
    this.folder = folder;
    List<ChaosPorts> ports = ChaosPorts.free(SERVERS.size());
    port = ports.getFirst().redis();
    command = new ArrayList<>(List.of(program.toString(), "server", "-dir=" + folder, "-ip=127.0.0.1",
        "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.peers=none", "-master.electionTimeout=200ms",
        "-master.heartbeatInterval=50ms",
        "-master.volumeSizeLimitMB=64", "-volume.max=32", "-volume.preStopSeconds=0", "-volume.minFreeSpace=1MiB",
        "-s3", "-s3.port.iceberg=0", "-s3.config=" + Files.writeString(folder.resolve("users.json"), USERS)));
    for (int i = 0; i < SERVERS.size(); i++) {
      command.add("-" + SERVERS.get(i) + ".port=" + ports.get(i).redis());
      command.add("-" + SERVERS.get(i) + ".port.grpc=" + ports.get(i).admin());
    }
  }

  String endpoint() { return "http://127.0.0.1:" + port; }

  /** Returns when the S3 port takes connections. */
  void start() throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile())).start();
    while (!listens())
      if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS))
        throw new IOException("weed has ended:\n" + Files.readString(output));
  }

  private boolean listens() {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Kills it. */
  void stop() {
    if (process != null) process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() { stop(); }
}
