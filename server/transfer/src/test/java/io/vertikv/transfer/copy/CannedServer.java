package io.vertikv.transfer.copy;

import static io.vertikv.transfer.copy.CannedServer.HANG_UP;
import static io.vertikv.transfer.copy.CannedServer.NIL;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.fence.WriteFence;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.function.Executable;

/**
 * A server that answers each command by the start of its words, in memory or on a port of the loopback interface. A reply is a number,
 * a list, {@link #NIL}, or a text: an error if it starts with "-", a status with "+", and otherwise a string with a byte for each char.
 * A command without such a rule goes to the server's {@link Script}.
 * Pauses of the thread that has created the server take no real time.
 */
public final class CannedServer implements RespLink.Opener, Closeable {
  public static final Object NIL = Special.NO_VALUE;
  /** The connection ends instead of a reply. */
  public static final Object HANG_UP = Special.NO_REPLY;

  /** Answers one request. An exception breaks the connection. */
  @FunctionalInterface
  public interface Script {
    RespReply answer(WriteCommand request) throws IOException;
  }

  private enum Special { NO_VALUE, NO_REPLY }

  private record Rule(String start, Function<String, Object> reply) {}

  private final List<Rule> rules = new CopyOnWriteArrayList<>();
  private final List<String> heard = new ArrayList<>();
  private final List<Closeable> sockets = new CopyOnWriteArrayList<>();
  private final CopyRuntime runtime = new VirtualPauses();
  private final Script script;
  private volatile Closeable atClose = () -> {};

  public CannedServer() { this(_ -> RespReply.error("ERR unknown command")); }

  public CannedServer(Script script) { this.script = script; }

  /** Returns a link to a server with this script. */
  public static ClusterLink linkTo(Script script) {
    return new CannedServer(script).link();
  }

  /** Answers what a loader asks first, as a cluster with two databases and these limits. */
  public static CannedServer cluster(long wordBytesMax, long commandBytesMax) {
    return new CannedServer().on("", "+OK").on("SELECT", "-ERR DB index is out of range").on("SELECT 0", "+OK")
        .on("SELECT 1", "+OK").on("ALLOW-LONG-ARGUMENTS", "-ERR unknown command")
        .on("WRITE-DEADLINE", "-ERR unknown command")
        .on("CONFIG GET proto", List.of("", Long.toString(wordBytesMax)))
        .on("CONFIG GET client", List.of("", Long.toString(commandBytesMax + LoadLimits.REPLAY_BYTES)));
  }

  /** The reply to STANDBY GET of a cluster with this write fence. */
  public static List<Object> settings(long writer, String role) {
    byte[] fence = new WriteFence(writer, Bytes.utf8(role)).writeTo(new ByteWriter()).toByteArray();
    return List.of(1, new String(fence, ISO_8859_1));
  }

  /** Asserts that the work fails with a message that has this part. */
  public static void assertFails(String part, Executable work) {
    String message = assertThrows(IOException.class, work).getMessage();
    assertTrue(message.contains(part), message);
  }

  /** The replies are given in turn, and the last one from then on. A later rule comes before an earlier one. */
  public CannedServer on(String start, Object... replies) {
    Deque<Object> left = new ArrayDeque<>(List.of(replies));
    return answering(start, _ -> left.size() > 1 ? left.removeFirst() : left.getFirst());
  }

  /** As {@link #on}, with a reply that depends on the command. */
  public CannedServer answering(String start, Function<String, Object> reply) {
    rules.addFirst(new Rule(start, reply));
    return this;
  }

  /** Runs this on the thread of each client that closes a connection in memory. */
  public CannedServer whenClosed(Closeable action) {
    atClose = action;
    return this;
  }

  /** The commands so far that begin with this text. */
  public synchronized List<String> heard(String start) {
    return heard.stream().filter(line -> line.startsWith(start)).toList();
  }

  public ClusterLink link() { return new ClusterLink(this); }

  @Override
  public CopyRuntime runtime() { return runtime; }

  @Override
  public RespLink open() {
    Replies replies = new Replies();
    OutputStream requests = new ByteArrayOutputStream() {
      @Override
      public void flush() throws IOException {
        ByteArrayOutputStream answered = new ByteArrayOutputStream();
        InputStream sent = new ByteArrayInputStream(toByteArray());
        reset();
        serve(sent, answered);
        replies.add(answered.toByteArray());
      }
    };
    return new RespLink(replies, requests, () -> atClose.close());
  }

  /** Serves on a new port until {@link #close}. */
  public RedisServer listen() throws IOException {
    ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    sockets.add(listener);
    untilClosed(() -> {
      while (!listener.isClosed()) {
        Socket socket = listener.accept();
        socket.setTcpNoDelay(true);
        sockets.add(socket);
        untilClosed(() -> {
          try (socket) {
            serve(socket.getInputStream(), socket.getOutputStream());
          }
        });
      }
    });
    return new RedisServer(listener.getInetAddress().getHostAddress(), listener.getLocalPort(), "", "", null);
  }

  private static void untilClosed(CopyJob.Body work) {
    Thread.ofPlatform().daemon().start(() -> {
      try {
        work.run();
      } catch (IOException _) {
        // The socket is closed, which the client sees for itself.
      }
    });
  }

  private void serve(InputStream in, OutputStream out) throws IOException {
    for (RespInput input = new RespInput(new ByteSource(in)); input.source().peek() >= 0;) {
      Object reply = answer(input.command());
      if (reply == HANG_UP) return;
      out.write(encoded(reply).getBytes(ISO_8859_1));
    }
  }

  private synchronized Object answer(List<byte[]> words) throws IOException {
    String line = words.stream().map(word -> new String(word, ISO_8859_1)).collect(Collectors.joining(" "));
    heard.add(line);
    for (Rule rule : rules) if (line.startsWith(rule.start())) return rule.reply().apply(line);
    return script.answer(new WriteCommand(0, words));
  }

  private static String encoded(Object reply) {
    return switch (reply) {
      case RespReply scripted -> new String(RespEncoder.encoded(scripted, 2).bytes(), ISO_8859_1);
      case Number number -> ":" + number + "\r\n";
      case List<?> items ->
        "*" + items.size() + "\r\n" + items.stream().map(CannedServer::encoded).collect(Collectors.joining());
      case String line when line.startsWith("-") || line.startsWith("+") -> line + "\r\n";
      case String text -> "$" + text.length() + "\r\n" + text + "\r\n";
      default -> "$-1\r\n";
    };
  }

  @Override
  public void close() throws IOException { for (Closeable socket : sockets) socket.close(); }

  /** The replies that are not read yet. A read beyond them finds the connection ended. */
  private static final class Replies extends ByteArrayInputStream {
    Replies() { super(new byte[0]); }

    synchronized void add(byte[] more) {
      buf = new ByteWriter().raw(readAllBytes()).raw(more).toByteArray();
      pos = 0;
      count = buf.length;
    }
  }

  private static final class VirtualPauses implements CopyRuntime {
    private final Thread owner = Thread.currentThread();
    private final AtomicLong nanos = new AtomicLong();
    private final RandomGenerator random = new Random(1);

    @Override
    public long nanoTime() { return nanos.get(); }

    @Override
    public void pause(long millis) throws InterruptedIOException {
      if (Thread.currentThread().isInterrupted()) throw ClusterLink.interrupted();
      if (!Thread.currentThread().equals(owner)) SYSTEM.pause(millis);
      nanos.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    @Override
    public Signal newSignal() { return SYSTEM.newSignal(); }

    @Override
    public Task start(String name, Runnable work) { return SYSTEM.start(name, work); }

    @Override
    public RandomGenerator random() { return random; }

    @Override
    public RespLink connect(RedisServer server, int connectMillis, int silenceMillis) throws IOException {
      throw new IOException("there is no other server");
    }
  }
}
