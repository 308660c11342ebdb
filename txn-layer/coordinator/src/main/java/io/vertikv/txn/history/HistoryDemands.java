package io.vertikv.txn.history;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.NoAnswer;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryRanges;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.apply.HistoryHolds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the stores what this node's snapshots need, and makes this store keep what any node's snapshots need. A demand goes to the stores
 * that have replicas of its keys. A node repeats its demand now and then, and withdraws it when it ends; the demand of a silent node
 * lapses. Nothing is sent while there is no demand.
 *
 * <p>All this is soft state, and no read relies on it: a region's floor says what can be read. A lost demand only costs a snapshot its history.
 * So that restarts and partitions lose none, a store that has started or has a new connection keeps everything until it has heard from the stores
 * concerned, for a few seconds at most. A replica that comes from another store does the same for its region. On the home loop.
 */
public final class HistoryDemands implements ReadTimestamps.Rounds, RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryDemands.class);
  /** A store honours a demand for so long; its sender relies on half of that. */
  public static final long LEASE_NANOS = TimeUnit.SECONDS.toNanos(20);
  static final long DOUBT_NANOS = TimeUnit.SECONDS.toNanos(5);
  /** A new snapshot waits so long for a store to confirm its demand. */
  public static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(2);
  static final long RENEWAL_NANOS = LEASE_NANOS / 4;
  /** The demand for a range with more regions goes to all stores, most of which have one of them. */
  static final int REGIONS_MAX = 64;
  private static final HistoryHold EVERYTHING = HistoryHold.ofSnapshots(HistoryScope.ALL,
      HistoryRanges.of(List.of(KeyRange.ALL)), 0);

  /** What it needs of its node. */
  public interface Host {
    long incarnation();

    /** The ids of all other stores. */
    List<Long> others();

    boolean reaches(long store);

    /** False while the cluster's version is too old: every demand then goes to all stores. */
    boolean knowsRanges();

    /** The regions of the range as this node knows them, but no more than so many. */
    List<RegionRoute> routes(KeyRange range, int max);

    /** True if this store's replica of the region is its leader. */
    boolean leads(long region);

    /** False only for a simulated bug: the store then keeps nothing for demands that it may have missed. */
    boolean keepsInDoubt();

    /** Runs the task on the home loop, once the batches that have run on this store so far have their timestamps. */
    void afterTimestamps(Runnable task);

    /** The limit of {@link HistoryBudget}. */
    long bytesMax();
  }

  /**
   * For metrics.
   *
   * @param heldBytes what this store keeps for snapshots
   * @param abandoned how often that has exceeded the limit
   */
  public record Readings(long openSnapshots, HistoryScope scope, long heldBytes, long bytesMax, long abandoned,
      long rounds) {}

  private record Heard(DemandMessage message, long nanos) {}

  private record Waiting(KeyRange range, Runnable done) {}

  private final Loop loop;
  private final Transport transport;
  private final StoreRequests requests;
  private final Host host;
  private final ReadTimestamps reads;
  private final HistoryHolds holds;
  private final HistoryBudget budget = new HistoryBudget();
  private final Map<Long, Heard> heard = new HashMap<>();
  /** Stores whose demand this one may have missed. */
  private final Set<Long> unheard = new HashSet<>();
  /** Stores that have let a request time out. Snapshots do not wait for them until they answer again. */
  private final Set<Long> silent = new HashSet<>();
  /** Stores that may hold a demand of this node. */
  private final Set<Long> holders = new HashSet<>();
  /** Stores whose last request has failed. */
  private final Set<Long> missed = new HashSet<>();
  /** Snapshots that wait for the next round. */
  private List<Waiting> waiting = new ArrayList<>();
  private HistoryHold own = HistoryHold.NO_SNAPSHOTS;
  private boolean started;
  /** The widest scope that a holder may have. */
  private HistoryScope heldScope = HistoryScope.NONE;
  private long renewedNanos;
  /** How many unconfirmed arrivals of replicas there were a second ago. */
  private int settledArrivals;
  private boolean confirmsArrivals;
  private long doubtsUntilNanos;
  private long sequence;
  private long abandoned;
  private long rounds;
  private volatile Readings readings = new Readings(0, HistoryScope.NONE, 0, 0, 0, 0);

  /** Before the replicas replay their logs. */
  public HistoryDemands(Loop loop, Transport transport, Host host, ReadTimestamps reads, HistoryHolds holds) {
    this.loop = loop;
    this.transport = transport;
    requests = StoreRequests.within(ANSWER_NANOS, loop, transport);
    this.host = host;
    this.reads = reads;
    this.holds = holds;
    unheard.addAll(host.others());
    holds.put(wanted());
  }

  @Override
  public long nanoTime() { return loop.nanoTime(); }

  @Override
  public void request(KeyRange range, Runnable done) {
    loop.execute(() -> {
      waiting.add(new Waiting(range, done));
      if (waiting.size() == 1) loop.execute(this::round);
    });
  }

  public void everySecond() {
    start();
    long nowNanos = loop.nanoTime();
    heard.values().removeIf(each -> nowNanos - each.nanos > LEASE_NANOS);
    if (nowNanos - doubtsUntilNanos >= 0) unheard.clear();
    long bytesMax = host.bytesMax();
    enforce(bytesMax);
    repeat();
    confirmArrivals();
    readings = new Readings(reads.count(), holds.demanded(), budget.heldBytes(), bytesMax, abandoned, rounds);
  }

  private void start() {
    if (!started) doubt(host.others());
    started = true;
  }

  private void doubt(List<Long> stores) {
    unheard.addAll(stores);
    doubtsUntilNanos = loop.nanoTime() + DOUBT_NANOS;
  }

  /** There is a new connection. After a partition, a leader's entries may arrive before the other connections are back. */
  public void connected(long store) {
    start();
    doubt(host.others().stream().filter(other -> other == store || !host.reaches(other)).toList());
    silent.remove(store);
    refresh();
    ask(List.of(store), false, StoresOfRanges.NONE, _ -> {});
  }

  private void enforce(long bytesMax) {
    if (!budget.enforce(wanted().fromTs(), holds.keptUntilTs(), holds.keptBytes(), bytesMax)) return;
    abandoned++;
    reads.abandonBefore(budget.abandonedTs());
    LOG.warn("snapshots hold more than the {} MiB of gc.history-max on this node; those from before {} end",
        bytesMax >> 20, Instant.ofEpochMilli(Timestamps.millis(budget.abandonedTs())));
  }

  /** Renews or withdraws the demand when that is due, and asks again the stores that have not answered. */
  private void repeat() {
    refresh();
    long nowNanos = loop.nanoTime();
    boolean renews = !own.hasKeys() || !own.scope().includes(heldScope) || nowNanos - renewedNanos >= RENEWAL_NANOS;
    List<Long> stores = host.others().stream()
        .filter(store -> (renews || missed.contains(store)) && holders.contains(store) || unheard.contains(store)
            || silent.contains(store))
        .toList();
    missed.clear();
    if (renews) {
      holders.clear();
      heldScope = HistoryScope.NONE;
      renewedNanos = nowNanos;
    }
    Runnable grant = renews ? reads.renew(nowNanos + LEASE_NANOS / 2) : () -> {};
    ask(stores, false, StoresOfRanges.NONE, _ -> grant.run());
  }

  /**
   * Asks all stores for their demands on behalf of the replicas that have arrived. That waits a second, until the regions' leaders name
   * this store to every later demand.
   */
  private void confirmArrivals() {
    if (confirmsArrivals) return;
    int count = settledArrivals;
    settledArrivals = holds.arrivals() - count;
    if (count == 0) return;
    confirmsArrivals = true;
    Runnable confirm = () -> {
      holds.confirmArrivals(count);
      confirmsArrivals = false;
    };
    List<Long> stores = host.others();
    ask(stores, false, StoresOfRanges.NONE, answers -> {
      if (answers.size() == stores.size()) confirm.run();
      else loop.schedule(TimeUnit.NANOSECONDS.toMillis(DOUBT_NANOS), confirm);
    });
  }

  /** Announces the demand before the waiting snapshots take their timestamps. */
  private void round() {
    List<Waiting> snapshots = waiting;
    waiting = new ArrayList<>();
    List<KeyRange> ranges = snapshots.stream().map(Waiting::range).distinct().toList();
    refresh();
    Runnable grant = reads.grant(ranges, loop.nanoTime() + LEASE_NANOS / 2);
    int[] open = {2};
    Runnable answered = () -> {
      if (--open[0] > 0) return;
      grant.run();
      snapshots.forEach(snapshot -> snapshot.done.run());
    };
    rounds++;
    askStoresOf(ranges, answered);
    whenKept(true, answered);
  }

  /**
   * This node's routes may be old, so the regions' leaders say which stores have replicas. If no leader answers for a part of a range, all
   * stores are asked.
   */
  private void askStoresOf(List<KeyRange> ranges, Runnable done) {
    List<Long> others = host.others();
    List<Long> expected = expectedStores(ranges, others);
    if (expected.size() == others.size()) {
      ask(others, true, StoresOfRanges.NONE, _ -> done.run());
      return;
    }
    ask(expected, true, new StoresOfRanges(ranges, List.of()), answers -> {
      StoresOfRanges found = answers.stream().map(DemandMessage::location).reduce(ledWithin(ranges),
          StoresOfRanges::and);
      List<Long> further = new ArrayList<>(others);
      if (found.covers(ranges)) further.retainAll(found.stores());
      further.removeAll(expected);
      ask(further, true, StoresOfRanges.NONE, _ -> done.run());
    });
  }

  private List<Long> expectedStores(List<KeyRange> ranges, List<Long> others) {
    if (!host.knowsRanges() || ranges.contains(KeyRange.ALL)) return others;
    Set<Long> stores = new HashSet<>();
    for (KeyRange range : ranges) {
      List<RegionRoute> routes = host.routes(range, REGIONS_MAX + 1);
      if (routes.size() > REGIONS_MAX) return others;
      routes.forEach(route -> stores.addAll(route.stores()));
    }
    return others.stream().filter(stores::contains).toList();
  }

  private StoresOfRanges ledWithin(List<KeyRange> ranges) {
    return StoresOfRanges.of(ranges.stream().flatMap(range -> host.routes(range, REGIONS_MAX).stream())
        .filter(route -> host.leads(route.region())).toList());
  }

  /** Takes this node's present demand, and applies it to its own store. */
  private void refresh() {
    own = reads.demand(loop.wallMillis());
    holds.put(wanted());
  }

  /** The demand as of the last {@link #refresh}, for these stores. */
  private byte[] message(List<Long> stores, boolean awaited, StoresOfRanges location) {
    if (own.hasKeys()) holders.addAll(stores);
    heldScope = heldScope.or(own.scope());
    return new DemandMessage(host.incarnation(), ++sequence, own, budget.abandonedTs(), awaited, location).encode();
  }

  private HistoryHold wanted() {
    HistoryHold all = unheard.isEmpty() || !host.keepsInDoubt() ? own : EVERYTHING;
    for (Heard each : heard.values()) all = all.and(each.message.demand());
    return HistoryHold.ofSnapshots(all.scope(), all.ranges(), Math.max(all.fromTs(), budget.abandonedTs()));
  }

  /** A batch that has run without history may keep none. Its timestamp must not be after the snapshot's. */
  private void whenKept(boolean awaited, Runnable then) {
    if (awaited) host.afterTimestamps(then);
    else then.run();
  }

  /** Sends the demand. @param done gets the answers, once all stores that are not {@link #silent} have answered or failed */
  private void ask(List<Long> stores, boolean awaited, StoresOfRanges location, Consumer<List<DemandMessage>> done) {
    List<DemandMessage> answers = new ArrayList<>();
    int[] open = {1};
    Runnable ended = () -> {
      if (--open[0] == 0) done.accept(answers);
    };
    if (!stores.isEmpty()) {
      byte[] request = message(stores, awaited, location);
      for (long store : stores) {
        boolean waits = !silent.contains(store);
        if (waits) open[0]++;
        send(store, request, answers::add, waits ? ended : () -> {});
      }
      transport.flush();
    }
    ended.run();
  }

  private void send(long store, byte[] request, Consumer<DemandMessage> answered, Runnable done) {
    requests.queue(store, request, DemandMessage::decode).start(message -> {
      silent.remove(store);
      hear(store, message);
      answered.accept(message);
      done.run();
    }, failure -> {
      if (failure instanceof NoAnswer.Undecodable) silent.remove(store);
      else missed.add(store);
      if (failure == Transport.RequestFailure.DEADLINE) silent.add(store);
      done.run();
    });
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    start();
    DemandMessage request;
    try {
      request = DemandMessage.decode(payload);
    } catch (MalformedBytes malformed) {
      LOG.warn("the demand for history of store {} cannot be read: {}", fromStore, malformed.getMessage());
      return;
    }
    hear(fromStore, request);
    whenKept(request.awaited(), () -> {
      refresh();
      answer.accept(message(List.of(fromStore), false, ledWithin(request.location().ranges())));
      transport.flush();
    });
  }

  private void hear(long store, DemandMessage message) {
    heard.merge(store, new Heard(message, loop.nanoTime()),
        (last, next) -> message.isAfter(last.message) ? next : last);
    unheard.remove(store);
    reads.abandonBefore(message.abandonedTs());
    holds.put(wanted());
  }

  /** Any thread; as of the last second. */
  public Readings readings() { return readings; }
}
