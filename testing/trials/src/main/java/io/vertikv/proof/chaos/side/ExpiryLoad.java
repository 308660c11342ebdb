package io.vertikv.proof.chaos.side;

import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.load.LoadSession;
import io.vertikv.proof.chaos.load.RespSession;
import io.vertikv.proof.chaos.load.SuccessCounts;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Checks TTLs and stream ids against the trial's own clock, which no fault shifts. A client at each node sets keys with
 * PX and PXAT, for a second or for half an hour, and reads the TTLs of keys that any client has set.
 */
final class ExpiryLoad implements SideLoad {
  private static final long SHORT_MILLIS = 1_000;
  private static final long LONG_MILLIS = TimeUnit.MINUTES.toMillis(30);
  private static final int KEYS_MAX = 1_000;
  private static final int PROBLEMS_MAX = 5;
  private static final int PAUSE_MILLIS = 100;
  private static final int ANSWER_MILLIS = 15_000;
  private static final long LAST_READS_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final Endpoints endpoints;
  private final LoadSession.Opener opener = RespSession.within(ANSWER_MILLIS, Credentials.APP);
  private final List<Thread> clients = new ArrayList<>();
  private final List<TrueDeadline> deadlines = new ArrayList<>();
  private final Queue<String> problems = new ConcurrentLinkedQueue<>();
  private final AtomicLong keys = new AtomicLong();
  private final SuccessCounts checked;

  private ExpiryLoad(Endpoints endpoints) {
    this.endpoints = endpoints;
    checked = SuccessCounts.atNodes("TTLs", endpoints.nodes());
  }

  static ExpiryLoad start(Endpoints endpoints, LoadPlan plan) {
    ExpiryLoad load = new ExpiryLoad(endpoints);
    IntStream.range(0, endpoints.nodes()).forEach(node -> load.clients
        .add(Thread.ofVirtual().start(() -> load.run(node, new SplittableRandom(plan.seed() + node)))));
    return load;
  }

  private void run(int home, SplittableRandom random) {
    try {
      while (true) {
        // A new session starts at the home node again.
        try (RoamingSession session = new RoamingSession(endpoints, opener, home)) {
          while (session.connected()) {
            set(session, random);
            for (TrueDeadline deadline : sample(random)) check(session, deadline);
            addToStream(session, "expiry:stream:" + random.nextInt(16));
            Thread.sleep(PAUSE_MILLIS);
          }
        } catch (IOException broken) {
          // A key whose SET has no reply is never read.
          Thread.sleep(PAUSE_MILLIS);
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void set(RoamingSession session, SplittableRandom random) throws IOException {
    String key = "expiry:" + keys.incrementAndGet();
    long ttlMillis = random.nextBoolean() ? SHORT_MILLIS : LONG_MILLIS;
    boolean absolute = random.nextBoolean();
    long earliestMillis = System.currentTimeMillis() + ttlMillis;
    WireReply reply = session.ask(
        List.of("SET", key, "v", absolute ? "PXAT" : "PX", Long.toString(absolute ? earliestMillis : ttlMillis)));
    if (!reply.equals(new WireReply.Text("OK"))) return;
    long latestMillis = absolute ? earliestMillis : System.currentTimeMillis() + ttlMillis;
    remember(new TrueDeadline(key, earliestMillis, latestMillis), random);
  }

  private synchronized void remember(TrueDeadline deadline, SplittableRandom random) {
    if (deadlines.size() < KEYS_MAX) deadlines.add(deadline);
    else deadlines.set(random.nextInt(KEYS_MAX), deadline);
  }

  private synchronized List<TrueDeadline> sample(SplittableRandom random) {
    return deadlines.isEmpty() ? List.of() : random.ints(2, 0, deadlines.size()).mapToObj(deadlines::get).toList();
  }

  /** False if the server refused the command. */
  private boolean check(RoamingSession session, TrueDeadline deadline) throws IOException {
    long sentMillis = System.currentTimeMillis();
    if (!(session.ask(List.of("PTTL", deadline.key())) instanceof WireReply.Number(long pttl))) return false;
    checked.count(session.node());
    if (!deadline.allows(pttl, sentMillis, System.currentTimeMillis()))
      report(session, "PTTL %s is %d, but the key has %d ms left by the true time".formatted(deadline.key(), pttl,
          deadline.earliestMillis() - sentMillis));
    return true;
  }

  private void addToStream(RoamingSession session, String key) throws IOException {
    long sentMillis = System.currentTimeMillis();
    if (!(session.ask(List.of("XADD", key, "MAXLEN", "1", "*", "f", "v")) instanceof WireReply.Text(String id))) return;
    long idMillis = Long.parseLong(id.substring(0, id.indexOf('-')));
    if (idMillis < sentMillis - TrueDeadline.TOLERANCE_MILLIS
        || idMillis > System.currentTimeMillis() + TrueDeadline.TOLERANCE_MILLIS)
      report(session, "the id %s in %s is %d ms from the true time".formatted(id, key, idMillis - sentMillis));
  }

  private void report(RoamingSession session, String problem) {
    if (problems.size() < PROBLEMS_MAX) problems.add("expiry, at node " + (session.node() + 1) + ": " + problem);
  }

  @Override
  public Map<String, Long> successes() { return checked.byName(); }

  @Override
  public List<String> problems() { return List.copyOf(problems); }

  @Override
  public String finish() throws InterruptedException {
    abandon();
    for (Thread client : clients) client.join();
    long beganNanos = System.nanoTime();
    try (RoamingSession session = new RoamingSession(endpoints, opener, 0)) {
      for (TrueDeadline deadline : deadlines) {
        while (!tryCheck(session, deadline)) {
          if (System.nanoTime() - beganNanos > LAST_READS_NANOS)
            throw new TrialFailed("the TTL of " + deadline.key() + " cannot be read");
          Thread.sleep(PAUSE_MILLIS);
        }
      }
    }
    return String.format(Locale.ROOT, "expiry: %,d TTLs of %,d keys were compared with the true time", checked.sum(),
        keys.get());
  }

  private boolean tryCheck(RoamingSession session, TrueDeadline deadline) throws InterruptedException {
    try {
      return session.connected() && check(session, deadline);
    } catch (IOException broken) {
      return false;
    }
  }

  @Override
  public void abandon() {
    clients.forEach(Thread::interrupt);
  }
}
