package io.vertikv.proof.differential;

import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.run.Credentials;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The clients of one server, as far as they are connected. One thread. */
final class ServerClients implements AutoCloseable {
  private static final long PIECE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
  private static final int CALLS_MAX = 100_000;

  private record Connection(Socket socket, Replies replies) {}

  private final Server server;
  private final int patienceMillis;
  private final Map<Integer, Connection> connections = new HashMap<>();
  /** Clients of a Redis with a password that have sent RESET on their connection. */
  private final Set<Integer> loggedOut = new HashSet<>();

  ServerClients(Server server, int patienceMillis) {
    this.server = server;
    this.patienceMillis = patienceMillis;
  }

  /** As many replies as commands, or those that came and then what ended them. */
  List<Value> send(Pipeline pipeline) throws IOException {
    if (server.redis() && server.login().isNeeded() && pipeline.has("RESET")) loggedOut.add(pipeline.client());
    return loggedOut.contains(pipeline.client()) ? sendOneByOne(pipeline) : sendAtOnce(pipeline);
  }

  /**
   * Redis drops a client that is not logged in, with all unsent replies, when those exceed the client's first buffer. A timer shrinks that buffer to
   * 1 KB, so the result of a pipeline would depend on the load of the machine.
   */
  private List<Value> sendOneByOne(Pipeline pipeline) throws IOException {
    List<Value> replies = new ArrayList<>();
    for (Pipeline single : pipeline.oneByOne()) {
      replies.addAll(sendAtOnce(single));
      if (!connections.containsKey(pipeline.client())) break;
    }
    return replies;
  }

  private List<Value> sendAtOnce(Pipeline pipeline) throws IOException {
    Connection connection = connections.get(pipeline.client());
    if (connection == null) connections.put(pipeline.client(), connection = connect(pipeline.client()));
    List<Value> replies = new ArrayList<>();
    try {
      if (pipeline.requests().size() == 1 && pipeline.requests().getFirst().form() == TestCommand.Form.WALK) {
        replies.add(walk(pipeline.requests().getFirst(), connection));
        return replies;
      }
      writeUntilClosed(pipeline, connection.socket);
      boolean closes = pipeline.ends() || !pipeline.requests().isEmpty() && pipeline.requests().getLast().closes();
      while (closes || replies.size() < pipeline.requests().size()) replies.add(connection.replies.next());
    } catch (EOFException closed) {
      replies.add(Value.nothing(closed.getMessage()));
      end(pipeline.client());
    } catch (SocketTimeoutException silent) {
      replies.add(Value.nothing("no reply"));
      end(pipeline.client());
    } catch (SocketException reset) {
      // Whether a close arrives as a reset depends on how much of the request the server had read by then.
      replies.add(Value.nothing("closed"));
      end(pipeline.client());
    } catch (IOException broken) {
      replies.add(Value.nothing("broken: " + broken.getMessage()));
      end(pipeline.client());
    }
    return replies;
  }

  private Connection connect(int client) throws IOException {
    Socket socket = new Socket();
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(patienceMillis);
    socket.connect(server.doors().get(client % server.doors().size()), patienceMillis);
    Replies replies = new Replies(new BufferedInputStream(socket.getInputStream(), 64 << 10));
    Credentials login = server.login();
    if (login.isNeeded()) {
      socket.getOutputStream().write(TestCommand.of(login.auth()).encoded().getBytes(StandardCharsets.ISO_8859_1));
      Value reply = replies.next();
      if (reply.isError()) {
        socket.close();
        throw new IOException("AUTH was refused: " + reply.shown());
      }
    }
    return new Connection(socket, replies);
  }

  /** A server may refuse a request and close before the last piece is written. Its replies can still be read. */
  private static void writeUntilClosed(Pipeline pipeline, Socket socket) throws IOException {
    try {
      write(pipeline, socket);
      if (pipeline.ends()) socket.shutdownOutput();
    } catch (SocketException closedByServer) {
      if (socket.isClosed()) throw closedByServer;
    }
  }

  private static void write(Pipeline pipeline, Socket socket) throws IOException {
    byte[] bytes = pipeline.encoded().getBytes(StandardCharsets.ISO_8859_1);
    int at = 0;
    for (int piece = 1; piece <= pipeline.pieces(); piece++) {
      int end = (int) ((long) bytes.length * piece / pipeline.pieces());
      if (piece > 1) LockSupport.parkNanos(PIECE_NANOS); // so that most of them travel alone
      socket.getOutputStream().write(bytes, at, end - at);
      at = end;
    }
  }

  private static Value walk(TestCommand request, Connection connection) throws IOException {
    int cursorAt = request.word(0).equals("SCAN") ? 1 : 2;
    boolean pairs = request.word(0).equals("HSCAN") || request.word(0).equals("ZSCAN");
    List<String> words = new ArrayList<>(request.words());
    Map<String, List<Value>> shown = new TreeMap<>();
    for (int call = 0; call < CALLS_MAX; call++) {
      connection.socket.getOutputStream()
          .write(TestCommand.of(words).encoded().getBytes(StandardCharsets.ISO_8859_1));
      Value reply = connection.replies.next();
      if (reply.items().size() != 2) return reply;
      List<Value> items = reply.items().get(1).items();
      for (int i = 0; i < items.size(); i += pairs ? 2 : 1)
        shown.put(items.get(i).text(), items.subList(i, Math.min(items.size(), i + (pairs ? 2 : 1))));
      words.set(cursorAt, reply.items().getFirst().text());
      if (words.get(cursorAt).equals("0"))
        return Value.of('*', shown.values().stream().flatMap(List::stream).toList());
    }
    return Value.nothing("no end after " + CALLS_MAX + " calls");
  }

  private void end(int client) throws IOException {
    loggedOut.remove(client);
    connections.remove(client).socket.close();
  }

  @Override
  public void close() throws IOException {
    for (Connection each : connections.values()) each.socket.close();
    connections.clear();
  }
}
