package io.vertikv.placement.version;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterLog;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the cluster's version when every store runs a program that understands the next one. Asked once a second where the placement
 * group is led; on its loop.
 *
 * <pre>
 *   1  every member's program understands N        told when stores connect; who has not told runs an older one
 *   2  every member is ready for N                 its data folder refuses older programs: from here on none can come back
 *   3  RAISE_VERSION N is committed                the first entry that older programs do not know
 *   4  every member is told                        what comes with N may be written and sent
 * </pre>
 *
 * A new leader begins anew and finds what was done. Members are all stores on record but those removed for good, and who has a replica
 * of the placement group. So a store that is down holds the upgrade back unless it was ready: it is started with the new program, or
 * removed. As in TiKV, the lowest of all stores counts, dead or alive.
 */
public final class ClusterUpgrade {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterUpgrade.class);
  private static final long ANSWER_NANOS = 5_000_000_000L;

  /**
   * @param told which program a store runs, as it said when it connected; empty: it was not met
   * @param placing the stores that have a replica of the placement group
   */
  public record Members(long self, LongFunction<Optional<NodeVersion>> told, Supplier<Collection<Long>> placing) {}

  private final StoreRequests requests;
  private final ClusterLog log;
  private final StoreVersion own;
  private final Members members;
  /** As the stores have said. On their disks, so it stays true. */
  private final Map<Long, VersionPoint> reached = new HashMap<>();
  private boolean proposing;

  public ClusterUpgrade(Loop loop, Transport transport, ClusterLog log, StoreVersion own, Members members) {
    requests = StoreRequests.within(ANSWER_NANOS, loop, transport);
    this.log = log;
    this.own = own;
    this.members = members;
  }

  /** @param record as it is where the group is led */
  public void everySecond(ClusterState record) {
    SortedSet<Long> all = members(record);
    reached.keySet().retainAll(all);
    int now = record.versions().cluster();
    int next = all.stream().mapToInt(store -> newest(record, store)).min().orElse(now);
    VersionPoint wanted = new VersionPoint(Math.max(now, next), now);
    for (long store : all)
      if (newest(record, store) > Feature.OLDEST && !reached(store).reaches(wanted)) ask(store, wanted);
    boolean ready = all.stream().allMatch(store -> reached(store).ready() >= next);
    if (next > now && ready)
      propose(new ClusterCommand.RaiseVersion(next, all), "raising the cluster version to " + next);
    else putVersions(record, all);
  }

  private SortedSet<Long> members(ClusterState record) {
    SortedSet<Long> all = new TreeSet<>(members.placing.get());
    record.stores().values().stream().filter(store -> store.life() != StoreLife.REMOVED)
        .forEach(store -> all.add(store.id()));
    return all;
  }

  private VersionPoint reached(long store) {
    return reached.getOrDefault(store, new VersionPoint(Feature.OLDEST, Feature.OLDEST));
  }

  private int newest(ClusterState record, long store) {
    return versionOf(record, store).map(NodeVersion::newest).orElse(Feature.OLDEST);
  }

  /** What a store runs, or ran when it was heard last; empty: nobody knows. */
  public Optional<NodeVersion> versionOf(ClusterState record, long store) {
    if (store == members.self) return Optional.of(own.cluster().node());
    return members.told.apply(store).or(() -> Optional.ofNullable(record.versions().stores().get(store)));
  }

  /** The stores that keep the cluster's version from rising to the newest that this program understands; none: it has risen. */
  public SortedSet<Long> heldBackBy(ClusterState record) {
    int newest = own.cluster().node().newest();
    if (record.versions().cluster() >= newest) return new TreeSet<>();
    SortedSet<Long> older = members(record);
    older.removeIf(store -> newest(record, store) >= newest);
    if (!older.isEmpty()) return older;
    SortedSet<Long> unready = members(record);
    unready.removeIf(store -> reached(store).ready() >= newest);
    return unready;
  }

  private void ask(long store, VersionPoint wanted) {
    if (store == members.self) {
      own.reach(wanted, point -> reached.put(store, point));
      return;
    }
    // After a failure, the store is asked again.
    requests.ask(store, wanted.request(), VersionPoint::ofAnswer).start(point -> reached.put(store, point),
        failure -> LOG.debug("store {}: {}", store, failure));
  }

  /** One entry for each store and program. */
  private void putVersions(ClusterState record, SortedSet<Long> all) {
    for (long store : all) {
      Optional<NodeVersion> told = versionOf(record, store);
      boolean news = told.isPresent() && !told.get().equals(record.versions().stores().get(store));
      if (news && record.stores().containsKey(store))
        propose(new ClusterCommand.PutVersion(store, told.get()),
            "recording that store " + store + " runs " + told.get());
    }
  }

  /** One at a time: what came to nothing is found to be missing again. */
  private void propose(ClusterCommand command, String what) {
    if (proposing) return;
    proposing = true;
    log.propose(command, outcome -> {
      proposing = false;
      LOG.info("{}: {}", what, outcome.text());
    });
  }
}
