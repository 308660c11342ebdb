package io.vertikv.proof.tikv;

import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.load.SuccessCounts;
import io.vertikv.proof.chaos.side.SideLoad;
import io.vertikv.proof.check.Verdict;
import io.vertikv.proof.percolator.ClientLife;
import io.vertikv.proof.percolator.PercolatorBank;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The clients of a {@link PercolatorBank} on real nodes. They share an event loop of their own. */
public final class TikvBankLoad implements SideLoad {
  static final int ACCOUNTS = 30;
  private static final long LIFE_SECONDS = 4;
  /** The flags that every node needs. */
  public static final List<String> SETTINGS = List.of("--tikv-gc-life-time", LIFE_SECONDS + "s");
  private static final long LOCK_TTL_MILLIS = 200;
  private static final long LOOK_MILLIS = 20;
  private static final long PATIENCE_SECONDS = 120;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final Context loop = vertx.getOrCreateContext();
  private final SuccessCounts answers = SuccessCounts.atNodes("answers of PD", TikvCluster.NODES);
  private final PercolatorBank bank;
  private final Map<String, Long> events = new ConcurrentSkipListMap<>();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();

  private TikvBankLoad(TikvCluster cluster, List<Long> stores, long seed) {
    loop.exceptionHandler(thrown -> failure.compareAndSet(null, thrown));
    bank = new PercolatorBank(
        new ClientLife.World(new GrpcTikvPort(vertx, cluster, stores, answers), new SimRandom(seed).of("clients"),
            LOCK_TTL_MILLIS,
            what -> events.merge(what, 1L, Long::sum), what -> failure.compareAndSet(null, new ChaosFailed(what))),
        ACCOUNTS, TimeUnit.SECONDS.toMillis(LIFE_SECONDS));
  }

  /**
   * Starts the clients. All nodes must be up, and the accounts and counters absent.
   *
   * @param restMillis between two tasks of a client, at most
   */
  public static TikvBankLoad start(TikvCluster cluster, long seed, int clients, long restMillis) {
    List<Long> stores = IntStream.range(0, TikvCluster.NODES).mapToObj(node -> cluster.node(node).storeId()).toList();
    TikvBankLoad load = new TikvBankLoad(cluster, stores, seed);
    load.loop.runOnContext(_ -> load.bank.start(clients, restMillis));
    return load;
  }

  /** How often the clients have done what. */
  Map<String, Long> events() {
    return events;
  }

  long committed() { return bank.committed(); }

  @Override
  public Map<String, Long> successes() {
    Map<String, Long> all = answers.byName();
    all.put("commits", committed());
    return all;
  }

  @Override
  public List<String> problems() {
    return Stream.ofNullable(failure.get()).map(thrown -> "a client of TiKV's protocol has failed: " + thrown).toList();
  }

  @Override
  public String finish() throws InterruptedException {
    onLoop("the end of all transactions", bank::stop);
    onLoop("the collection of all locks", bank::awaitNoLocks);
    onLoop("the last read", bank::close);
    Verdict verdict = bank.judge();
    if (!verdict.holds()) failure.compareAndSet(null, new ChaosFailed("the history: " + verdict));
    return String.format(Locale.ROOT,
        "%,d commits, %,d of unknown outcome, %,d reads of keys; no lock is left%nthe history: %s", bank.committed(),
        bank.unknown(), bank.reads(), verdict);
  }

  /** Also needed after {@link #finish}, to end the event loop. */
  @Override
  public void abandon() {
    vertx.close().await();
  }

  private void onLoop(String what, Consumer<Runnable> task) throws InterruptedException {
    AtomicBoolean done = new AtomicBoolean();
    loop.runOnContext(_ -> task.accept(() -> done.set(true)));
    await(what, done::get);
  }

  void await(String what, BooleanSupplier goal) throws InterruptedException {
    boolean reached = Poll.until(Duration.ofSeconds(PATIENCE_SECONDS), LOOK_MILLIS,
        () -> failure.get() != null || goal.getAsBoolean());
    if (failure.get() != null) throw new ChaosFailed("a client has failed: " + failure.get(), failure.get());
    if (!reached) throw new ChaosFailed("not reached in " + PATIENCE_SECONDS + " s: " + what + "; " + events);
  }
}
