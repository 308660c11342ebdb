package io.vertikv.transfer.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.transfer.load.Report;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the sets of a storage from a running cluster. A failover costs a pause; whatever else fails leaves a set without a manifest. */
public final class BackupWriter {
  private static final int ATTEMPTS = 3;
  /** An oracle runs some seconds ahead of its clock after a failover. Much more than that is a wrong clock. */
  private static final long CLOCK_WAIT_MILLIS_MAX = 60_000;
  private static final long CLOCK_PAUSE_MILLIS = 100;
  private static final String TIMESTAMPS_WENT_BACK = "the cluster's timestamps have gone back behind the last backup";
  private static final String BEGINS_AGAIN = "the snapshot has ended, and the backup begins again: ";

  /**
   * Where a chain goes on.
   *
   * @param position the end of what the storage has of it
   */
  record ChainEnd(String chain, TimelinePosition position) {
    long untilTs() { return position.ts(); }
  }

  private final RespLink.Opener cluster;
  private final BackupStorage storage;
  private final BackupWork work;
  private final Report report;
  /** An archive names each only once. */
  private final Set<String> leftOut = new HashSet<>();

  /** All data passes through this process. */
  public BackupWriter(RespLink.Opener cluster, BackupStorage storage, int threads, CopyPace pace,
      Report report) {
    this(cluster, storage, new LocalBackupWork(cluster, storage, threads, pace, report), report);
  }

  public BackupWriter(RespLink.Opener cluster, BackupStorage storage, BackupWork work, Report report) {
    this.cluster = cluster;
    this.storage = storage;
    this.work = work;
    this.report = report;
  }

  /**
   * Of the oldest chain whose changes this cluster keeps; empty: there is none. Two writers may each have begun a chain, and only
   * the older one has the time between their full backups.
   */
  Optional<ChainEnd> livingChain(ClusterLink link, List<BackupSet> all) throws IOException {
    return firstLiving(leasedChains(link, all), link, all);
  }

  /** As {@link #livingChain}, of the chains that began after this one. */
  Optional<ChainEnd> livingChainAfter(String ended, ClusterLink link, List<BackupSet> all) throws IOException {
    return firstLiving(leasedChainsAfter(ended, link, all), link, all);
  }

  private Optional<ChainEnd> firstLiving(List<String> chains, ClusterLink link, List<BackupSet> all)
      throws IOException {
    for (String chain : chains) {
      OptionalLong keptFrom = LeaseKeeper.find(link, BackupSet.lease(chain));
      if (keptFrom.isEmpty()) continue;
      Optional<BackupSet> end = keptEnd(chain, keptFrom.getAsLong(), all);
      // A writer advances the lease after its manifest, so a listing from after the look at the lease has that set.
      if (end.isEmpty()) end = keptEnd(chain, keptFrom.getAsLong(), BackupSet.allIn(storage));
      if (end.isPresent()) return Optional.of(new ChainEnd(chain, end.get().endIn(storage)));
    }
    return Optional.empty();
  }

  /** Those with a complete full backup, oldest first. */
  private static List<String> leasedChains(ClusterLink link, List<BackupSet> all) throws IOException {
    return leased(chains(all), link);
  }

  private static List<String> leasedChainsAfter(String earlier, ClusterLink link, List<BackupSet> all)
      throws IOException {
    return leased(chains(all).dropWhile(each -> !each.equals(earlier)).skip(1), link);
  }

  private static Stream<String> chains(List<BackupSet> all) {
    return RestorePlan.fullOnes(all).stream().map(BackupSet::chain).distinct();
  }

  private static List<String> leased(Stream<String> chains, ClusterLink link) throws IOException {
    Set<String> leases = LeaseKeeper.all(link).keySet();
    return chains.filter(chain -> leases.contains(BackupSet.lease(chain))).toList();
  }

  /** Drops the leases of the listed chains that began after the one that was extended. */
  void endLaterChains(ClusterLink link, ChainEnd extended, List<BackupSet> all) throws IOException {
    if (RestorePlan.fullOnes(all).stream().allMatch(set -> set.chain().equals(extended.chain))) return;
    for (String chain : leasedChainsAfter(extended.chain, link, all))
      link.call("RETENTION", "DROP", BackupSet.lease(chain));
  }

  /** The earliest end that is still kept, so that the moments between two full backups stay whole. */
  private static Optional<BackupSet> keptEnd(String chain, long keptFromTs, List<BackupSet> all) {
    return RestorePlan.fullOnes(all).stream().filter(set -> set.chain().equals(chain))
        .map(set -> RestorePlan.from(set, all, Long.MAX_VALUE).last()).filter(set -> set.untilTs() >= keptFromTs)
        .min(Comparator.comparingLong(BackupSet::untilTs));
  }

  /** Whether the cluster continues the chain's history. A restore would combine a set of another history with the next changes. */
  boolean isInHistory(ClusterLink link, ChainEnd end, List<BackupSet> all) throws IOException {
    return end.position.isInHistory(link)
        && new BackupHistories(storage, all).around(end.chain).continuesIn(link, storage);
  }

  /**
   * Returns when the cluster's timestamps have passed the ends of these sets. A cluster whose clock has gone back with its folders
   * repeats timestamps, and a restore or a prune would take a set of the lost history for newer than the next one.
   *
   * @throws IOException that would take too long
   */
  void awaitEnds(ClusterLink link, List<BackupSet> all) throws IOException {
    BackupSet last = all.stream().max(Comparator.comparingLong(BackupSet::untilTs)).orElse(null);
    if (last == null) return;
    for (long now = link.now(); now <= last.untilTs(); now = link.now()) {
      long aheadMillis = Timestamps.millis(last.untilTs()) - Timestamps.millis(now);
      if (aheadMillis > CLOCK_WAIT_MILLIS_MAX)
        throw new IOException(
            last.id() + " ends at " + BackupSet.time(last.untilTs()) + ", which is " + aheadMillis / 1000
                + " s ahead of the cluster's clock, so a restore would prefer it to a new backup. Nothing was done; "
                + "correct the clock, or back up to another place");
      report.progress(() -> "waiting for the cluster's clock to pass " + BackupSet.time(last.untilTs()));
      link.runtime().pause(CLOCK_PAUSE_MILLIS);
    }
  }

  /** A full backup, from which on the cluster keeps its changes for so long. */
  ChainEnd beginChain(ClusterLink link, Duration kept) throws IOException {
    String chain = BackupSet.newChain(cluster.runtime());
    LeaseKeeper changes = work.leases().hold(cluster, BackupSet.lease(chain), kept, RetentionLease.Kind.CHANGES);
    try {
      ChainEnd end = new ChainEnd(chain, full(link, chain));
      changes.leave();
      return end;
    } catch (IOException failure) {
      work.leases().release(changes);
      throw failure;
    }
  }

  /** Begins a chain at the moment of the last switchover. False: the cluster has not kept that moment. */
  boolean beginAtHandover(ClusterLink link, List<BackupSet> all) throws IOException {
    CopyState state = CopyState.wholeMoment(link).state();
    BackupHandover handover = BackupHandover.in(state).orElse(null);
    if (handover == null || all.stream().anyMatch(set -> set.isComplete() && set.chain().equals(handover.chain())))
      return false;
    SnapshotPoint snapshot = handover.snapshot(link, state).orElse(null);
    if (snapshot == null) return false;
    LeaseKeeper changes = work.leases().adopt(cluster, BackupSet.lease(handover.chain()));
    LeaseKeeper kept = work.leases().adopt(cluster, handover.snapshotLease());
    try {
      awaitEnds(link, all);
      return finish(link, BackupSet.newId(snapshot.ts(), true, handover.chain(), cluster.runtime()), snapshot);
    } finally {
      changes.leave();
      work.leases().release(kept);
    }
  }

  /** Returns its end. */
  TimelinePosition full(ClusterLink link, String chain) throws IOException {
    boolean mayKeepChanges = NodeInfo.of(link).clusterVersion() >= NodeInfo.VERSION_WITH_PARTIAL_SNAPSHOTS;
    boolean keepsChanges = mayKeepChanges;
    for (int attempt = 1;; attempt++) {
      List<BackupSet> earlier = BackupSet.allIn(storage);
      awaitEnds(link, earlier);
      try (BackupSnapshot snapshot = BackupSnapshot.open(cluster, link, work.leases(), keepsChanges)) {
        if (earlier.stream().allMatch(set -> set.untilTs() < snapshot.ts()))
          return write(link, BackupSet.newId(snapshot.ts(), true, chain, cluster.runtime()), snapshot.point());
        // A restore would apply the changes of the lost history to this snapshot.
        if (attempt == ATTEMPTS) throw new IOException(TIMESTAMPS_WENT_BACK + ". Nothing was done");
        report.warn(TIMESTAMPS_WENT_BACK + ", so the backup begins again");
      } catch (Refusal | SnapshotCatchUp.SourceFlushed ended) {
        if (!needsNewSnapshot(ended) || attempt == ATTEMPTS) throw ended;
        // A node may have dropped the lease for its size, which is smaller without the changes.
        if (ended instanceof Refusal) keepsChanges = mayKeepChanges && !keepsChanges;
        report.warn(BEGINS_AGAIN + ended.getMessage());
      }
    }
  }

  private static boolean needsNewSnapshot(IOException ended) {
    return !(ended instanceof Refusal refusal)
        || (refusal.is(ErrorKind.TOO_OLD) && !refusal.is(ErrorKind.OTHER_TIMELINE));
  }

  /** Finishes a full backup that another writer has begun, and whose lease the caller renews. False: it has to begin again. */
  public boolean resume(ClusterLink link, String id, SnapshotPoint snapshot) throws IOException {
    HistoryHeartbeat.await(link, storage, report);
    return BackupHistories.in(storage).isWrittenBy(link, id, snapshot.timeline())
        && finish(link, id, snapshot);
  }

  /** False: its snapshot has ended. */
  private boolean finish(ClusterLink link, String id, SnapshotPoint snapshot) throws IOException {
    Optional<BackupSet> finished = BackupSet.allIn(storage).stream()
        .filter(set -> set.id().equals(id) && set.isComplete()).findFirst();
    try {
      if (finished.isPresent()) announce(link, BackupManifest.of(finished.get(), storage));
      else write(link, id, snapshot);
      return true;
    } catch (Refusal | SnapshotCatchUp.SourceFlushed ended) {
      if (!needsNewSnapshot(ended)) throw ended;
      report.warn(BEGINS_AGAIN + ended.getMessage());
      return false;
    }
  }

  private TimelinePosition write(ClusterLink link, String id, SnapshotPoint snapshot) throws IOException {
    String clusterId = clusterId(link);
    BackupWork.Scanned scanned = work.scan(link, id, snapshot);
    BackupWork.FullEnd end = work.decideEnd(id, () -> catchUp(link, id, snapshot, scanned));
    BackupHistories histories = BackupHistories.in(storage);
    BackupHistories.Naming naming = histories.naming(link, clusterId, BackupSet.chainOf(id));
    BackupManifest.Source source = new BackupManifest.Source(naming.name(), BulkLoader.wordBytesMax(link),
        end.position().timeline(), List.of(),
        SetOrigin.of(naming.fork(), snapshot.moment().state()));
    BackupManifest manifest = new BackupManifest(id, end.position().ts(), source, scanned.parts(), end.catchUp(),
        RestoredUsers.lines(link), settings(link));
    requireParts(manifest, histories.sets());
    manifest.end().check(link);
    complete(manifest);
    if (!naming.fork().equals(SetOrigin.Fork.NONE) && histories.named(naming.name()).sets().isEmpty())
      report.warn(storage + " has backups of a lost history of this cluster, or of a copy of its folders. They stay, "
          + "and this backup begins the history " + naming.name());
    announce(link, manifest);
    return manifest.end();
  }

  private BackupWork.FullEnd catchUp(ClusterLink link, String id, SnapshotPoint snapshot, BackupWork.Scanned scanned)
      throws IOException {
    SnapshotCatchUp catchUp = new SnapshotCatchUp(snapshot.ts());
    TimelinePosition read = snapshot.position();
    if (scanned.partial()) {
      CopyState.WholeMoment end = CopyState.wholeMoment(link);
      read = readChanges(link, read, end.ts(), work.pace(), catchUp::survey);
      // The last deletion may be the one with which a copy or a restore began, or a part of a larger commit.
      if (catchUp.untilTs() > snapshot.ts() && end.mayHaveGapSince(snapshot.moment())) catchUp.extendTo(end.ts());
    }
    PartFile later = new PartFile(storage, id, scanned.freeSeries(), false);
    readChanges(link, read.at(snapshot.ts()), catchUp.untilTs(), work.pace(),
        commit -> later.add(catchUp.needed(commit)));
    return new BackupWork.FullEnd(read.at(catchUp.untilTs()), later.finish());
  }

  /** Writes the manifest, with which its set counts. */
  void complete(BackupManifest manifest) throws IOException {
    work.writeManifest(manifest);
  }

  private void announce(ClusterLink link, BackupManifest manifest) throws IOException {
    markBackedUp(link, manifest.untilTs());
    report.say("full backup " + manifest.id() + ": " + Report.count(manifest.count()) + " keys"
        + (manifest.catchUp().isEmpty() ? "" : " and the changes up to the last deletion of a range,") + " as of "
        + BackupSet.time(manifest.untilTs()) + ", " + Report.size(manifest.bytes()) + ", after " + report.seconds()
        + " s");
  }

  /** A prune takes a backup that has run for more than a day for one that was broken off. */
  private static void requireParts(BackupManifest manifest, List<BackupSet> all) throws IOException {
    Set<String> present = all.stream().flatMap(set -> set.files().stream()).collect(Collectors.toSet());
    for (BackupManifest.Part part : manifest.files())
      if (!present.contains(manifest.id() + "/" + part.name()))
        throw new IOException(manifest.id() + "/" + part.name() + " was deleted while the backup ran");
  }

  /** A cluster with a full disk refuses this, and needs its backup all the more. */
  private String clusterId(ClusterLink link) throws IOException {
    try {
      return BackupMarks.clusterId(link);
    } catch (Refusal refusal) {
      report.warn("the backup will not name its cluster: " + refusal.getMessage());
      return "";
    }
  }

  private void markBackedUp(ClusterLink link, long ts) throws IOException {
    try {
      BackupMarks.backedUp(link, ts);
    } catch (Refusal refusal) {
      report.warn("the cluster's metrics will not show this backup: " + refusal.getMessage());
    }
  }

  private ClusterSettings settings(ClusterLink link) throws IOException {
    return ClusterSettings.of(link, what -> { if (leftOut.add(what)) report.lost(what); });
  }

  /** Stores the parts of all that was committed from the chain's end until now. They count once the manifest is written. */
  BackupManifest changes(ClusterLink link, ChainEnd from) throws IOException {
    String id = BackupSet.newId(from.untilTs(), false, from.chain, cluster.runtime());
    CopyState.WholeMoment moment = CopyState.wholeMoment(link);
    long endTs = Math.max(moment.ts(), from.untilTs() + 1);
    BackupWork.StoredChanges stored = work.storeChanges(link, id, from.position, endTs);
    BackupManifest.Source source = BackupManifest.Source.ofChanges(stored.end().timeline(),
        IncompleteSpans.between(link, from.untilTs(), stored.end().ts()), moment.state());
    return new BackupManifest(stored.id(), stored.end().ts(), source, stored.parts(), List.of(),
        RestoredUsers.lines(link), settings(link));
  }

  /** Reads the commits after a position, up to a timestamp and no further, since later data may be incomplete. Returns that end. */
  static TimelinePosition readChanges(ClusterLink link, TimelinePosition after, long untilTs, CopyPace pace,
      PastReader.Sink each) throws IOException {
    return PastReader.changes(link, after, untilTs, commit -> {
      if (commit.ts() > untilTs) return;
      each.accept(commit);
      pace.pass(
          commit.commands().stream().flatMap(command -> command.words().stream()).mapToLong(word -> word.length).sum());
    }).at(untilTs);
  }

  /**
   * Lets the cluster drop the changes that the storage has. False: the lease has ended.
   *
   * @param checkedTs nothing was committed between the chain's end and this timestamp
   */
  boolean release(ClusterLink link, ChainEnd stored, long checkedTs) throws IOException {
    boolean renewed = LeaseKeeper.renew(link, BackupSet.lease(stored.chain), stored.untilTs());
    markBackedUp(link, checkedTs);
    return renewed;
  }
}
