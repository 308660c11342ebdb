package io.vertikv.server.core;

import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RegionWatcher;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.RegionLeader;
import io.vertikv.txn.route.Replicas;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The replicas of regions on this store, as the front ends reach them, and what they tell of where the regions are. They come and
 * go on their own loops; any thread may look.
 */
public final class StoreReplicas implements Replicas, ReplicaLeaders {
  /** Hears, on the region's loop, which regions are served here. */
  interface Listener {
    void begins(RegionHost.Hosted region);

    void ends(RegionHost.Hosted region);
  }

  /** How a front end gets at a replica, whose leader this view knows. */
  interface Access {
    LocalReplica of(RegionHost.Hosted hosted, RegionLeader leader);
  }

  private static final int REGIONS_PER_MILLI = 100;

  private static final int SUCCESSORS_MAX = 1024;
  private static final Listener NOBODY = new Listener() {
    @Override
    public void begins(RegionHost.Hosted region) {}

    @Override
    public void ends(RegionHost.Hosted region) {}
  };

  private final long store;
  private final ClusterVersion version;
  private final RouteCache routes;
  private final Access entrance;
  private final Map<Long, Held> held = new ConcurrentHashMap<>();
  private final AtomicInteger led = new AtomicInteger();
  /** By region: the replicas that know no leader. */
  private final Map<Long, Held> leaderless = new ConcurrentSkipListMap<>();
  /** Of the regions that were merged here last, for stores whose routes still name them. */
  private final SequencedMap<Long, RegionFailure> successors = new LinkedHashMap<>();
  private Listener listener = NOBODY;
  private Consumer<List<RegionHost.Hosted>> heard = changed -> {};
  /** By loop: the replicas that have changed. They are announced together, since a store that dies takes thousands of leaders with it. */
  private final Map<Loop, Set<Held>> newsByLoop = new ConcurrentHashMap<>();

  StoreReplicas(long store, ClusterVersion version, RouteCache routes, Access entrance) {
    this.store = store;
    this.version = version;
    this.routes = routes;
    this.entrance = entrance;
  }

  /** Before anything starts. */
  void tell(Listener served) {
    listener = served;
  }

  /** Before anything starts; told on their loop which regions have another leader, range, epoch or membership. */
  void onNews(Consumer<List<RegionHost.Hosted>> told) {
    heard = told;
  }

  /** Before its group starts. */
  void add(RegionHost.Hosted hosted) {
    Held replica = new Held(hosted);
    held.put(hosted.id(), replica);
    replica.readVoters();
    replica.count();
    hosted.executor().watch(replica);
  }

  void remove(long region) {
    Held replica = held.remove(region);
    if (replica == null) return;
    replica.count();
    // A merged replica still names its successor to the channels that have it, and they close when their routes change.
    replica.hosted.executor().merges().successor().ifPresentOrElse(successor -> remember(region, successor),
        replica.leader::removed);
  }

  private synchronized void remember(long region, RegionFailure successor) {
    successors.put(region, successor);
    if (successors.size() > SUCCESSORS_MAX) successors.pollFirstEntry();
  }

  @Override
  public synchronized RegionFailure absence(long region) {
    return successors.getOrDefault(region, Replicas.super.absence(region));
  }

  @Override
  public LocalReplica find(long region) {
    Held replica = held.get(region);
    return replica == null ? null : replica.replica;
  }

  @Override
  public long leaderOf(long region) {
    Held replica = held.get(region);
    return replica == null ? 0 : replica.leader.leaderStore();
  }

  @Override
  public int led() { return led.get(); }

  /** The regions that are led here, as last announced. */
  List<RegionRoute> ledRoutes() {
    return held.values().stream().map(each -> each.told).filter(told -> told != null && told.leaderStore() == store)
        .toList();
  }

  /** Takes the regions that are led behind a relay. They are matched by key, since a replica here may have missed a merge. */
  void ledBehindRelay(RouteMap led) {
    for (Held each : held.values()) {
      RegionRoute route = led.find(each.hosted.region().range().start());
      each.leader.relayed(route == null ? 0 : route.leaderStore());
      each.count();
    }
    routes.put(led.all().stream().filter(route -> {
      Held replica = held.get(route.region());
      return replica == null || replica.leader.isRelayed();
    }).toList());
  }

  @Override
  public Stream<LeaderlessRegion> leaderless() {
    return leaderless.values().stream().filter(each -> !each.hosted.group().isEmpty()).map(each -> each.asLeaderless);
  }

  @Override
  public boolean isBare() { return held.values().stream().allMatch(each -> each.hosted.group().isEmpty()); }

  /** One that was added while others are served already; on its loop. */
  void opened(long region) {
    held.get(region).changed();
  }

  /** Tells of what has changed in these replicas since the last look; on their loop. */
  void look(Collection<RegionHost.Hosted> some) {
    putRoutes(some.stream().map(each -> held.get(each.id())).filter(Objects::nonNull).toList());
  }

  private void tellNews(Set<Held> news) {
    List<Held> all = List.copyOf(news);
    news.clear();
    putRoutes(all);
    heard.accept(all.stream().map(each -> each.hosted).toList());
  }

  /** A store with more replicas collects their changes for longer, so that the listeners get fewer batches. */
  private void tellSoon(Loop loop, Set<Held> news) {
    int millis = held.size() / REGIONS_PER_MILLI;
    if (millis == 0) loop.execute(() -> tellNews(news));
    else loop.schedule(millis, () -> tellNews(news));
  }

  private void putRoutes(Collection<Held> some) {
    List<RegionRoute> changed = new ArrayList<>();
    for (Held each : some) {
      // It knows no members, and who sent it there knows more.
      if (each.hosted.group().isEmpty()) continue;
      RegionRoute now = each.hosted.executor().route();
      if (version.supports(Feature.STREAMED_ROUTES)) now = now.inTerm(each.hosted.group().term());
      if (!now.equals(each.told)) changed.add(now);
      each.told = now;
    }
    if (!changed.isEmpty()) routes.put(changed);
  }

  private final class Held implements RegionWatcher {
    private final RegionHost.Hosted hosted;
    private final RegionLeader leader = new RegionLeader();
    private final LocalReplica replica;
    private final Set<Held> news;
    private volatile RegionRoute told;
    private long knownLeader;
    /** With the voters as of the last change without a leader, since other threads must not read the group. */
    private volatile LeaderlessRegion asLeaderless;
    private boolean countsAsLed;

    Held(RegionHost.Hosted hosted) {
      this.hosted = hosted;
      news = newsByLoop.computeIfAbsent(hosted.loop(), loop -> new LinkedHashSet<>());
      replica = entrance.of(hosted, leader);
    }

    @Override
    public void refusesHandovers(boolean refuses) { leader.refusesHandovers(refuses); }

    @Override
    public void leader(long leads) {
      if (leads == knownLeader) return;
      knownLeader = leads;
      leader.is(leads);
      changed();
      count();
    }

    /** Brings the store's counts up to date. The replica's loop and the home loop both change its leader. */
    synchronized void count() {
      boolean present = held.get(hosted.id()) == this;
      long leads = leader.leaderStore();
      boolean isLed = present && leads == store;
      if (isLed != countsAsLed) led.addAndGet(isLed ? 1 : -1);
      countsAsLed = isLed;
      if (present && leads == 0) leaderless.put(hosted.id(), this);
      else leaderless.remove(hosted.id(), this);
    }

    void readVoters() {
      Membership members = hosted.group().membership();
      asLeaderless = new LeaderlessRegion(hosted.id(),
          members.isJoint()
              ? List.of(stores(members.voters()), stores(members.outgoing()))
              : List.of(stores(members.voters())));
    }

    private List<Long> stores(PeerSet peers) {
      return IntStream.range(0, peers.size()).mapToObj(i -> hosted.group().addresses().storeOf(peers.at(i))).toList();
    }

    @Override
    public void changed() {
      if (knownLeader == 0) readVoters();
      if (news.isEmpty()) tellSoon(hosted.loop(), news);
      news.add(this);
    }

    @Override
    public void begins() { listener.begins(hosted); }

    @Override
    public void ends() { listener.ends(hosted); }
  }
}
