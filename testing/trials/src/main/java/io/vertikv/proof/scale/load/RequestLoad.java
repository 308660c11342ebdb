package io.vertikv.proof.scale.load;

import io.vertikv.proof.run.TrialFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Clients that send one kind of request for random keys, each as fast as its replies come, until the load is closed. The clients are
 * divided among the nodes. A client repeats a request that fails, and moves to the next node if its connection breaks.
 */
public final class RequestLoad implements AutoCloseable {
  public enum Request {
    GET, MGET, SET,
    /** A SET of a key that no client has written before. */
    NEW_SET,
    /** A GET before each SET of that key, so that no later write hides a lost one. */
    GET_AND_SET, INFO, DBSIZE;

    /** Such a request is sent by a single client, to each node in turn. */
    public boolean isAboutAllKeys() {
      return this == INFO || this == DBSIZE;
    }
  }

  private static final int MGET_KEYS = 10;
  private static final long RETRY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int POLL_MILLIS = 5;

  private final Request request;
  private final int clients;
  private final int keys;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> running = new ArrayList<>();
  private final AtomicLong attempts = new AtomicLong();
  private final AtomicLong served = new AtomicLong();
  private final AtomicLong longestWaitNanos = new AtomicLong();
  private volatile List<SlotPorts> routes;
  private volatile long intervalNanos;
  private volatile boolean stopped;

  /**
   * Starts the clients.
   *
   * @param clients at most as many as keys, because each writes only keys of its own
   * @param routes for the clients of each node
   */
  public RequestLoad(Request request, int clients, int keys, List<SlotPorts> routes,
      Supplier<CheckedClient> newClient) {
    this.request = request;
    this.clients = clients;
    this.keys = keys;
    this.routes = routes;
    for (int i = 0; i < clients; i++) running.add(threads.submit(new Sender(i, newClient.get())));
  }

  /** Gives the clients newer routes. */
  public void follow(List<SlotPorts> newer) { routes = newer; }

  /** From now on, all clients together send at most so many requests a second. */
  public void limitRate(int perSecond) {
    intervalNanos = TimeUnit.SECONDS.toNanos(clients) / perSecond;
  }

  /** The number of requests so far that got a right reply. */
  public long served() { return served.get(); }

  /** The longest time from a request's first attempt to its last reply, of the requests that have ended since {@link #forgetWaits}. */
  public long longestWaitNanos() {
    return longestWaitNanos.get();
  }

  public void forgetWaits() { longestWaitNanos.set(0); }

  /**
   * Blocks until one more attempt has ended, which the timeout of the connections ensures. A measurement from one such moment to
   * another contains whole requests, even if a single request takes longer than a round.
   *
   * @throws TrialFailed if a client has got a wrong reply
   */
  public void awaitNextReply() throws InterruptedException {
    long before = attempts.get();
    do {
      Thread.sleep(POLL_MILLIS);
      requireRightReplies();
    } while (attempts.get() == before);
  }

  private void requireRightReplies() {
    for (Future<?> client : running) {
      if (client.state() != Future.State.FAILED) continue;
      throw client.exceptionNow() instanceof TrialFailed wrong
          ? new TrialFailed(wrong.getMessage())
          : new TrialFailed("a client failed", client.exceptionNow());
    }
  }

  /** Waits for the requests that are under way. @throws TrialFailed if a client has got a wrong reply */
  @Override
  public void close() {
    stopped = true;
    threads.close();
    requireRightReplies();
  }

  private final class Sender implements Runnable {
    private final int index;
    private final CheckedClient client;
    private int node;

    Sender(int index, CheckedClient client) {
      this.index = index;
      this.client = client;
      node = index % routes.size();
    }

    @Override
    public void run() {
      try (client) {
        long dueNanos = System.nanoTime();
        while (!stopped) {
          sendNext();
          if (intervalNanos > 0) {
            dueNanos += intervalNanos;
            LockSupport.parkNanos(dueNanos - System.nanoTime());
          }
          if (request.isAboutAllKeys()) moveToNextNode();
        }
      }
    }

    private void sendNext() {
      ThreadLocalRandom random = ThreadLocalRandom.current();
      int key = request == Request.SET || request == Request.GET_AND_SET
          ? index + clients * random.nextInt(Math.ceilDiv(keys - index, clients))
          : random.nextInt(keys);
      IntPredicate get = port -> client.get(port, List.of(key)).isEmpty();
      IntPredicate set = port -> client.set(port, List.of(key)).isEmpty();
      switch (request) {
        case GET -> repeat(key, get);
        case SET -> repeat(key, set);
        case NEW_SET -> repeat(key, client::setNewKey);
        case GET_AND_SET -> {
          if (repeat(key, get)) repeat(key, set);
        }
        case MGET -> repeat(key, port -> client.mget(port, random.ints(MGET_KEYS, 0, keys).boxed().toList()));
        case INFO -> repeat(key, port -> client.info(port, "db0:keys=" + keys + ","));
        case DBSIZE -> repeat(key, client::dbsize);
      }
    }

    /** Returns false if the load is closed before the request is served. */
    private boolean repeat(int key, IntPredicate attempt) {
      long beganNanos = System.nanoTime();
      while (true) {
        int port = routes.get(node).portOf(key);
        boolean done = attempt.test(port);
        if (done) served.incrementAndGet();
        attempts.incrementAndGet();
        if (done || stopped) {
          longestWaitNanos.accumulateAndGet(System.nanoTime() - beganNanos, Math::max);
          return done;
        }
        if (!client.isConnected(port)) moveToNextNode();
        LockSupport.parkNanos(RETRY_PAUSE_NANOS);
      }
    }

    private void moveToNextNode() { node = (node + 1) % routes.size(); }
  }
}
