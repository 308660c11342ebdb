package io.vertikv.proof.soak;

import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.chaos.load.SuccessCounts;
import io.vertikv.proof.chaos.side.SideLoad;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.proof.workload.RequestOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A publisher and a subscriber at each node, which keep their connections for as long as the node lives. Faults may lose messages, but a
 * subscriber must get the messages of one connection in their order, and none twice.
 */
final class BroadcastLoad implements SideLoad {
  private static final String CHANNEL = "soak";
  private static final int PAUSE_MILLIS = 100;
  private static final int PROBLEMS_MAX = 5;

  private interface Client {
    void use(RespWire wire, int node) throws IOException, InterruptedException;
  }

  private final Endpoints endpoints;
  private final List<Thread> threads = new ArrayList<>();
  private final Queue<String> problems = new ConcurrentLinkedQueue<>();
  private final AtomicLong connections = new AtomicLong();
  /** By pair of a subscriber's and a publisher's node. */
  private final SuccessCounts received;

  private BroadcastLoad(Endpoints endpoints) {
    this.endpoints = endpoints;
    received = new SuccessCounts(endpoints.nodes() * endpoints.nodes(),
        pair -> "from node " + (pair % endpoints.nodes() + 1) + " to node " + (pair / endpoints.nodes() + 1));
  }

  static BroadcastLoad start(Endpoints endpoints) {
    BroadcastLoad load = new BroadcastLoad(endpoints);
    for (int node = 0; node < endpoints.nodes(); node++) {
      load.begin(node, load::subscribe);
      load.begin(node, load::publish);
    }
    return load;
  }

  /** An interrupt also ends a virtual thread's wait at a socket. */
  private void begin(int node, Client client) {
    threads
        .add(Thread.ofVirtual().uncaughtExceptionHandler((_, defect) -> problem(node, defect.toString())).start(() -> {
          try {
            while (true) connect(node, client);
          } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
          }
        }));
  }

  private void connect(int node, Client client) throws InterruptedException {
    try (RespWire wire = Credentials.APP.connect(endpoints.port(node))) {
      client.use(wire, node);
    } catch (IOException nodeIsDown) {
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private void publish(RespWire wire, int node) throws IOException, InterruptedException {
    long connection = connections.incrementAndGet();
    for (long number = 0;; number++) {
      if (wire.ask("PUBLISH", CHANNEL,
          node + " " + connection + " " + number) instanceof WireReply.Failure(String message))
        failed(node, message);
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private void subscribe(RespWire wire, int node) throws IOException {
    if (wire.ask("SUBSCRIBE", CHANNEL) instanceof WireReply.Failure(String message)) {
      failed(node, message);
      throw new IOException(message);
    }
    Map<String, Long> lastByConnection = new HashMap<>();
    while (true) {
      String[] words = WireReply.text(WireReply.items(wire.read()).getLast()).split(" ", -1);
      long number = Long.parseLong(words[2]);
      Long before = lastByConnection.put(words[1], number);
      if (before != null && before >= number) problem(node, "message " + number + " has come after " + before);
      received.count(node * endpoints.nodes() + Integer.parseInt(words[0]));
    }
  }

  private void failed(int node, String message) {
    if (RequestOutcome.ofError(message) instanceof RequestOutcome.Strange) problem(node, message);
  }

  private void problem(int node, String what) {
    if (problems.size() < PROBLEMS_MAX) problems.add("pub/sub at node " + (node + 1) + ": " + what);
  }

  @Override
  public Map<String, Long> successes() { return received.byName(); }

  @Override
  public List<String> problems() { return List.copyOf(problems); }

  @Override
  public String finish() throws InterruptedException {
    abandon();
    for (Thread thread : threads) thread.join();
    return String.format(Locale.ROOT, "pub/sub: %,d messages were received", received.sum());
  }

  @Override
  public void abandon() { threads.forEach(Thread::interrupt); }
}
