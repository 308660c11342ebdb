package io.vertikv.proof.benchmark;

import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Many connections at all nodes, driven by one thread. Unlike {@code vertikv bench}, a crowd goes on after error replies, and counts them. Each reply must
 * be one line.
 *
 * <p>Requests arise at a fixed rate, and take a connection that has room. If none has, the request is lost, as at an application whose pool is exhausted.
 */
final class CrowdClients implements AutoCloseable {
  /** The rate of clients that send their next request as soon as they have a reply. */
  static final double UNLIMITED = Double.POSITIVE_INFINITY;
  private static final int BUFFER_BYTES = 64 << 10;

  /**
   * The size of a crowd.
   *
   * @param pipeline the requests that one connection may have under way
   * @param perSecond the offered rate, or {@link #UNLIMITED}
   */
  record Size(int connections, int pipeline, double perSecond) {}

  private final Size size;
  private final Consumer<ByteBuffer> requests;
  private final Selector selector = Selector.open();
  private final List<Client> clients = new ArrayList<>();
  /** The connections that have room for a request. */
  private final ArrayDeque<Client> ready = new ArrayDeque<>();
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final ClientThreads thread = new ClientThreads();
  private final LongAdder served = new LongAdder();
  private final Map<String, Long> errors = new ConcurrentHashMap<>();

  /** Connects, logs in and starts. @param requests appends one request to the buffer; a pipeline of them must fit into 64 KiB */
  CrowdClients(Contender cluster, Size size, Consumer<ByteBuffer> requests) throws IOException {
    this.size = size;
    this.requests = requests;
    for (int i = 0; i < size.connections; i++)
      clients.add(new Client(connect(cluster.allPorts().get(i % cluster.allPorts().size()), cluster.login())));
    ready.addAll(clients);
    thread.start(this::run);
  }

  private static SocketChannel connect(int port, Credentials login) throws IOException {
    SocketChannel socket = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    socket.write(StandardCharsets.ISO_8859_1.encode(TestCommand.of(login.auth()).encoded()));
    String expected = "+OK\r\n";
    String reply = new String(socket.socket().getInputStream().readNBytes(expected.length()),
        StandardCharsets.ISO_8859_1);
    if (!reply.equals(expected)) throw new TrialFailed("a login at port " + port + " was answered " + reply);
    socket.configureBlocking(false);
    return socket;
  }

  /** The replies that were no errors. */
  long served() {
    thread.requireRunning();
    return served.sum();
  }

  /** Blocks for this time, and returns the rate of the replies that were no errors. */
  double perSecondFor(double seconds) throws InterruptedException {
    long startNanos = System.nanoTime();
    long servedBefore = served();
    TimeUnit.NANOSECONDS.sleep(SustainedTurns.nanos(seconds));
    return (served() - servedBefore) / SustainedTurns.secondsSince(startNanos);
  }

  /** The error replies that have not been taken. */
  long errorCount() {
    return errors.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Removes and returns the number of error replies, by their texts. */
  Map<String, Long> takeErrors() {
    Map<String, Long> taken = new TreeMap<>();
    for (String text : List.copyOf(errors.keySet())) taken.put(text, errors.remove(text));
    return taken;
  }

  private void run() {
    long startNanos = System.nanoTime();
    long arisen = 0;
    try {
      while (!thread.isStopped()) {
        long due = Long.MAX_VALUE;
        if (size.perSecond != UNLIMITED) {
          due = (long) (size.perSecond * SustainedTurns.secondsSince(startNanos)) - arisen;
          arisen += due;
        }
        while (due > 0 && !ready.isEmpty()) due -= ready.remove().send(due);
        selector.select(key -> ((Client) key.attachment()).proceed(), 1);
      }
    } catch (IOException lost) {
      throw new UncheckedIOException(lost);
    }
  }

  /** The requests that are under way are left to the nodes, as by clients that give up. */
  @Override
  public void close() throws IOException {
    thread.close();
    for (Client client : clients) client.socket.close();
    selector.close();
    thread.requireRunning();
  }

  private final class Client {
    private final SocketChannel socket;
    private final SelectionKey key;
    private int underWay;
    private boolean isReady = true;
    /** What the socket has not taken; null: nothing. */
    private ByteBuffer unsent;
    private boolean atLineStart = true;
    /** The error reply that is being read; null: another reply is. */
    private StringBuilder error;

    Client(SocketChannel socket) throws IOException {
      this.socket = socket;
      key = socket.register(selector, SelectionKey.OP_READ, this);
    }

    /** Returns the number of requests. */
    int send(long countMax) throws IOException {
      int count = (int) Math.min(countMax, size.pipeline - underWay);
      buffer.clear();
      for (int i = 0; i < count; i++) requests.accept(buffer);
      socket.write(buffer.flip());
      if (buffer.hasRemaining()) {
        unsent = ByteBuffer.allocate(buffer.remaining()).put(buffer).flip();
        key.interestOpsOr(SelectionKey.OP_WRITE);
      }
      underWay += count;
      isReady = false;
      offer();
      return count;
    }

    void proceed() {
      try {
        if (key.isWritable()) sendRest();
        if (key.isReadable()) read();
      } catch (IOException lost) {
        throw new UncheckedIOException(lost);
      }
      offer();
    }

    private void offer() {
      if (isReady || unsent != null || underWay == size.pipeline) return;
      isReady = true;
      ready.add(this);
    }

    private void sendRest() throws IOException {
      socket.write(unsent);
      if (unsent.hasRemaining()) return;
      unsent = null;
      key.interestOps(SelectionKey.OP_READ);
    }

    private void read() throws IOException {
      if (socket.read(buffer.clear()) < 0) throw new IOException("a node has closed a connection of the crowd");
      for (int i = 0; i < buffer.position(); i++) {
        char next = (char) buffer.get(i);
        if (atLineStart && next == '-') error = new StringBuilder();
        else if (error != null) error.append(next);
        atLineStart = next == '\n';
        if (atLineStart) endReply();
      }
    }

    private void endReply() {
      underWay--;
      if (error == null) served.increment();
      else errors.merge(error.toString().strip(), 1L, Long::sum);
      error = null;
    }
  }
}
