package io.vertikv.proof.copy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.RespLink;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** A Redis with no keys, whose replies the test chooses by the name of the command. */
final class PlayedMaster implements Closeable {
  static final String ID = "a".repeat(40);
  private static final String EMPTY_FILE = "REDIS0009\u00ff" + "\0".repeat(8);
  static final String FULL_COPY = "+FULLRESYNC " + ID + " 0\r\n$" + EMPTY_FILE.length() + "\r\n" + EMPTY_FILE;

  final Map<String, String> replies = new ConcurrentHashMap<>(
      Map.of("PSYNC", FULL_COPY, "INFO", bulk("master_replid:" + ID)));
  final BlockingQueue<RespLink> replicas = new LinkedBlockingQueue<>();
  /** The replication id of each PSYNC. */
  final BlockingQueue<String> offeredIds = new LinkedBlockingQueue<>();
  final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

  PlayedMaster() throws IOException { untilClosed(this::accept); }

  static String bulk(String text) { return "$" + text.length() + "\r\n" + text + "\r\n"; }

  LocalServer address() { return new LocalServer(listener.getLocalPort()); }

  private void accept() throws IOException {
    while (!listener.isClosed()) {
      Socket socket = listener.accept();
      untilClosed(() -> serve(socket));
    }
  }

  private void serve(Socket socket) throws IOException {
    try (RespLink link = new RespLink(socket.getInputStream(), socket.getOutputStream(), socket)) {
      while (link.in().source().peek() >= 0) {
        WriteCommand command = new WriteCommand(0, link.in().command());
        if (command.name().equals("REPLCONF") && command.text(1).equals("ACK")) continue;
        socket.getOutputStream().write(replies.getOrDefault(command.name(), "+OK\r\n").getBytes(ISO_8859_1));
        if (!command.name().equals("PSYNC")) continue;
        offeredIds.add(command.text(1));
        replicas.add(link);
      }
    }
  }

  private static void untilClosed(CopyJob.Body work) {
    Thread.ofPlatform().daemon().start(() -> {
      try {
        work.run();
      } catch (IOException _) {
        // The socket is closed, which the node sees for itself.
      }
    });
  }

  @Override
  public void close() throws IOException { listener.close(); }
}
