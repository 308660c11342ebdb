package io.vertikv.resp.evict;

import io.vertikv.resp.events.ExpiredKeys;
import io.vertikv.resp.evict.RoundAnswer.Measured;
import io.vertikv.store.loop.LogThrottle;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A store's part in enforcing {@code maxmemory}: it answers each round for the regions that it leads. On the home loop, unless a method says otherwise. */
public final class StoreEviction implements RequestDispatcher.RequestHandler {
  /** A slower region is left out of the round. */
  static final long ANSWER_MILLIS = 500;
  private static final Logger LOG = LoggerFactory.getLogger(StoreEviction.class);
  private static final long GRANT_LATE_MILLIS = 500;
  static final long SILENCE_MILLIS_MAX = EvictionPlanner.PATIENCE_MILLIS * 3 / 2;

  /**
   * @param transport of the home loop
   * @param others    the ids of all other stores
   * @param ready     false while the cluster's version lacks eviction, or the node has not read the stored settings
   */
  public record Ports(long store, Loop home, Transport transport, Supplier<List<Long>> others, Executor workers,
      BooleanSupplier ready, ClusterVersion version, Eviction eviction, ExpiredKeys expired) {}

  private final Ports ports;
  private final Eviction eviction;
  private final EvictionRounds rounds;
  private final LedRegions regions;
  /** They are scanned one at a time, to leave workers and disk to the clients. */
  private final SequencedSet<RegionEviction> uncounted = new LinkedHashSet<>();
  private final LongAdder evictedBytes = new LongAdder();
  private final LogThrottle warnings = new LogThrottle(TimeUnit.MINUTES.toNanos(1));
  private final LogThrottle reports = new LogThrottle(TimeUnit.MINUTES.toNanos(1));
  /** Splits and merges keep the id of the left region. */
  private volatile long firstRegion;
  private volatile boolean stopped;
  private volatile long grantedMillis;
  /** The limit of the last round. Its policy says which keys the idle regions have counted as evictable. */
  private SizeLimit askedLimit = SizeLimit.NONE;
  private long askedMillis;
  private long unreportedBytes;
  private boolean measuring;
  private boolean counting;

  /** Any thread. */
  public StoreEviction(Ports ports) {
    this.ports = ports;
    eviction = ports.eviction();
    regions = new LedRegions(() -> ports.home().nanoTime());
    rounds = new EvictionRounds(this, ports);
    eviction.onLimitChange(() -> {
      grantedMillis = nowMillis();
      ports.home().execute(rounds::start);
    });
  }

  /** The region is served here; on its loop. */
  public void begins(RegionHost.Hosted region, RegionGateway whereLed) {
    ends(region);
    regions.add(region.id(), new RegionEviction(region, whereLed, ports, regions, evictedBytes));
    if (region.region().range().start().length > 0) return;
    firstRegion = region.id();
    if (eviction.limit().bytes() > 0) ports.home().execute(rounds::start);
  }

  /** On the region's loop. */
  public void ends(RegionHost.Hosted region) {
    RegionEviction ended = regions.remove(region.id());
    if (ended != null) ended.end();
  }

  /** Lets waiting writers finish, and releases the engine. */
  public void stop() {
    stopped = true;
    eviction.credit().raiseTo(Long.MAX_VALUE);
    stopMeasuring();
  }

  /** About once a second. */
  public void tick() {
    SizeLimit limit = eviction.limit();
    if (limit.bytes() == 0 || nowMillis() - askedMillis > SILENCE_MILLIS_MAX) stopMeasuring();
    if (unreportedBytes > 0 && reports.admits(ports.home().nanoTime())) {
      LOG.info("evicted about {} bytes since the last such line; the cluster stores {} bytes, with {}", unreportedBytes,
          eviction.storedBytes(), limit);
      unreportedBytes = 0;
    }
    if (limit.bytes() == 0 || stopped) return;
    rounds.start();
    long silentMillis = nowMillis() - grantedMillis;
    if (silentMillis > SILENCE_MILLIS_MAX) {
      eviction.suspend();
      warn("is not enforced: the nodes differ in this setting or in their version, or the first region has no leader");
    } else if (eviction.credit().isFull()) {
      warn("is exceeded and no key can be evicted, so commands that add data are refused");
    } else if (silentMillis > GRANT_LATE_MILLIS) {
      eviction.credit().raiseTo(limit.percent(1) / (1 + ports.others().get().size()));
    }
  }

  private void warn(String problem) {
    if (warnings.admits(ports.home().nanoTime())) LOG.warn("{} {}", eviction.limit(), problem);
  }

  private void stopMeasuring() {
    if (!measuring) return;
    measuring = false;
    uncounted.clear();
    regions.all().forEach(region -> region.loop().execute(region::forget));
  }

  long nowMillis() { return TimeUnit.NANOSECONDS.toMillis(ports.home().nanoTime()); }

  SizeLimit limit() { return ports.ready().getAsBoolean() ? eviction.limit() : SizeLimit.NONE; }

  boolean leadsFirstRegion() { return !stopped && regions.has(firstRegion); }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> reply) {
    answer(RoundRequest.decode(payload), answer -> {
      reply.accept(answer.encode());
      ports.transport().flush();
    });
  }

  void answer(RoundRequest request, Consumer<RoundAnswer> then) {
    SizeLimit limit = limit();
    if (stopped || !request.limit().equals(limit)) {
      then.accept(new RoundAnswer(limit, 0, 0, List.of(), SizeSum.NONE, OptionalLong.empty()));
      return;
    }
    measuring = true;
    askedMillis = nowMillis();
    // An older planner takes lower bounds only from the regions that an answer lists.
    boolean provesIdle = request.samples() && ports.version().supports(Feature.IDLE_REGION_PROOFS);
    LedRegions.Round round = regions.round(request, request.samples() && !provesIdle || !limit.equals(askedLimit));
    askedLimit = limit;
    Visits visits = new Visits(request, round.idle(),
        provesIdle ? OptionalLong.of(round.idleLeastBytes()) : OptionalLong.empty(), then);
    if (request.grant() != null) {
      grantedMillis = askedMillis;
      eviction.follow(request);
    }
    round.visits().forEach(visits::add);
    visits.returned();
  }

  private void countNext() {
    if (counting || uncounted.isEmpty()) return;
    counting = true;
    RegionEviction region = uncounted.removeFirst();
    region.loop().execute(() -> region.count(() -> ports.home().execute(() -> {
      counting = false;
      countNext();
    })));
  }

  /** Collects the regions' figures for one round. */
  private final class Visits {
    private final RoundRequest request;
    private final SizeSum idle;
    private final OptionalLong idleLeastBytes;
    private final Consumer<RoundAnswer> then;
    private final long demandBytes = eviction.credit().demandBytes();
    private final List<Measured> measured = new ArrayList<>();
    private final Loop.Cancellable deadline = ports.home().schedule(ANSWER_MILLIS, this::send);
    /** One more than the regions until all are added. */
    private int awaited = 1;
    private boolean sent;

    Visits(RoundRequest request, SizeSum idle, OptionalLong idleLeastBytes, Consumer<RoundAnswer> then) {
      this.request = request;
      this.idle = idle;
      this.idleLeastBytes = idleLeastBytes;
      this.then = then;
    }

    void add(LedRegions.Visit visit) {
      RegionEviction region = visit.region();
      awaited++;
      region.loop().execute(() -> region.visit(visit, figures -> ports.home().execute(() -> {
        if (figures != null) measured.add(figures);
        if (measuring && region.needsCount()) uncounted.add(region);
        countNext();
        returned();
      })));
    }

    void returned() {
      if (--awaited > 0) return;
      deadline.cancel();
      send();
    }

    private void send() {
      if (sent) return;
      sent = true;
      long bytes = evictedBytes.sumThenReset();
      unreportedBytes += bytes;
      regions.answered(request.number());
      then.accept(new RoundAnswer(request.limit(), demandBytes, bytes, List.copyOf(measured), idle, idleLeastBytes));
    }
  }
}
