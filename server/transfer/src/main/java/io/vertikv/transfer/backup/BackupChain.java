package io.vertikv.transfer.backup;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.backup.BackupWriter.ChainEnd;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Decides what {@code create} and {@code archive} write next: changes, a full backup, or nothing. For one thread. */
public final class BackupChain {
  private static final String NOT_KEPT = "the cluster has not kept the changes since any backup here (there was no lease, or "
      + "it lapsed, was dropped, or exceeded disk.lease-max; see the nodes' logs)";
  private static final String ROLLED_BACK = "the last backup is not on the cluster's timeline (the cluster has gone back to "
      + "an earlier state, such as an older copy of its folders; or it runs on a copy of its folders; or such a copy has "
      + "written here)";
  /** An idle archive writes a manifest this often, so that the storage shows how long nothing has changed. */
  private static final Duration IDLE_MAX = Duration.ofHours(1);

  /** An archive lists the storage this often, and so finds the sets of a copy of its cluster. */
  private static final Duration LISTING_AGE_MAX = Duration.ofMinutes(5);

  private final BackupWriter writer;
  private final BackupStorage storage;
  private final ClusterLink link;
  private final Duration kept;
  private final Report report;
  /** Null: the storage has to be asked. */
  private ChainEnd end;
  /** The last set of changes that this process wrote; null: there is none. */
  private BackupManifest last;
  private long listedNanos;

  /** @param kept how long the lease of a new chain lasts */
  public BackupChain(BackupWriter writer, BackupStorage storage, ClusterLink link, Duration kept, Report report) {
    this.writer = writer;
    this.storage = storage;
    this.link = link;
    this.kept = kept;
    this.report = report;
  }

  /** A full backup that takes no lease on changes, but joins the chain that has one. */
  public void full() throws IOException {
    List<BackupSet> all = list();
    Optional<ChainEnd> living = writer.livingChain(link, all);
    boolean joins = living.isPresent() && writer.isInHistory(link, living.get(), all);
    writer.full(link, joins ? living.get().chain() : BackupSet.newChain(link.runtime()));
  }

  /** A full backup that incremental ones are to follow: it joins the chain that has a lease, or begins a chain with one. */
  public void fullBeforeIncrements() throws IOException {
    List<BackupSet> all = list();
    if (writer.beginAtHandover(link, all)) return;
    Optional<ChainEnd> living = writer.livingChain(link, all);
    if (living.isPresent() && writer.isInHistory(link, living.get(), all)) writer.full(link, living.get().chain());
    else writer.beginChain(link, kept);
  }

  /**
   * Increments until the thread is interrupted. A mistake in the options or credentials ends the first round. After that no failure ends it: the
   * lease keeps the changes, and a service that has exited backs up nothing.
   */
  public void archive(Duration interval) throws IOException {
    boolean worked = false;
    for (;; link.runtime().pause(interval.toMillis())) {
      try {
        increment();
        worked = true;
      } catch (IOException failure) {
        if (Thread.currentThread().isInterrupted() || !(worked || failure instanceof StorageOutage)) throw failure;
        report
            .warn("the archive is behind, and tries again in " + interval.toSeconds() + " s: " + failure.getMessage());
        end = null;
      }
    }
  }

  /** Stores the changes since the last backup, or a full backup where that is impossible. */
  public void increment() throws IOException {
    if (end != null && link.runtime().nanoTime() - listedNanos < LISTING_AGE_MAX.toNanos()) {
      storeChangesOrAll();
      return;
    }
    List<BackupSet> all = list();
    writer.awaitEnds(link, all);
    end = writer.livingChain(link, all).orElse(null);
    if (RestorePlan.fullOnes(all).isEmpty()) beginAgain("there is no full backup here yet");
    else if (end == null) beginAgain(NOT_KEPT);
    else extend(all);
  }

  private void extend(List<BackupSet> all) throws IOException {
    if (!writer.isInHistory(link, end, all)) {
      leaveChain(ROLLED_BACK);
      return;
    }
    if (!storeChangesOrAll()) return;
    writer.endLaterChains(link, end, all);
    replaceIfDamaged(all);
  }

  /** Stores the changes since the last backup, at a cluster that has become a standby. @throws IOException that is impossible */
  public void finish() throws IOException {
    List<BackupSet> all = list();
    end = writer.livingChain(link, all).orElse(null);
    String reason = end == null ? NOT_KEPT : ROLLED_BACK;
    while (end != null && !writer.isInHistory(link, end, all))
      end = writer.livingChainAfter(end.chain(), link, all).orElse(null);
    if (end == null) throw new IOException("the changes before the switchover are not stored: " + reason);
    for (boolean stored = false; !stored;) {
      try {
        storeChanges();
        stored = true;
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.TOO_OLD) || !followOtherWriter()) throw refusal;
      }
    }
  }

  private List<BackupSet> list() throws IOException {
    HistoryHeartbeat.await(link, storage, report);
    listedNanos = link.runtime().nanoTime();
    return BackupSet.allIn(storage);
  }

  /**
   * Changes are of no use without their full backup and the changes before them. Only the manifests of that backup and of the last
   * changes, and the names of their parts, are checked here.
   */
  private void replaceIfDamaged(List<BackupSet> all) throws IOException {
    BackupSet base = RestorePlan.fullOnes(all).stream().filter(set -> set.chain().equals(end.chain())).toList()
        .getLast();
    try {
      BackupManifest.of(base, storage);
      RestorePlan plan = RestorePlan.from(base, all, Long.MAX_VALUE);
      if (!plan.changes().isEmpty()) BackupManifest.of(plan.last(), storage);
    } catch (DamagedBackup damage) {
      if (base.isGoneFrom(storage) && hasNewerFull(base)) return;
      report.warn(damage.getMessage() + ", so a full backup follows");
      writer.full(link, base.chain());
    }
  }

  private boolean hasNewerFull(BackupSet base) throws IOException {
    return RestorePlan.fullOnes(BackupSet.allIn(storage)).stream()
        .anyMatch(set -> set.chain().equals(base.chain()) && set.untilTs() > base.untilTs());
  }

  /** False: the chain that was listed has ended, and another one goes on. */
  private boolean storeChangesOrAll() throws IOException {
    for (String listed = end.chain();;) {
      try {
        if (storeChanges()) return end.chain().equals(listed);
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.TOO_OLD)) throw refusal;
        if (refusal.is(ErrorKind.OTHER_TIMELINE)) {
          leaveChain(ROLLED_BACK);
          return false;
        }
      }
      if (!followOtherWriter()) {
        leaveChain(NOT_KEPT);
        return false;
      }
    }
  }

  /** Another writer releases the changes that it has stored. True: one has, and the end has moved to that of its set. */
  private boolean followOtherWriter() throws IOException {
    List<BackupSet> all = BackupSet.allIn(storage);
    ChainEnd found = writer.livingChain(link, all).orElse(null);
    if (found == null || found.untilTs() <= end.untilTs() || !writer.isInHistory(link, found, all)) return false;
    end = found;
    last = null;
    return true;
  }

  /** False: the lease has ended. */
  private boolean storeChanges() throws IOException {
    BackupManifest changes = writer.changes(link, end);
    // After a new branch, another process may have left a full backup of a lost history in this chain.
    if (!changes.end().timeline().equals(end.position().timeline())) {
      if (!writer.isInHistory(link, end, BackupSet.allIn(storage))) throw new Refusal(ErrorKind.OTHER_TIMELINE.text());
      end = new ChainEnd(end.chain(), changes.end().at(end.untilTs()));
    }
    boolean idle = changes.parts().isEmpty() && last != null && changes.users().equals(last.users())
        && changes.settings().equals(last.settings())
        && BackupSet.time(changes.untilTs()).isBefore(BackupSet.time(end.untilTs()).plus(IDLE_MAX));
    if (!idle) {
      writer.complete(changes);
      if (last == null || changes.count() > 0)
        report.say("changes " + changes.id() + ": " + Report.count(changes.count()) + " commands until "
            + BackupSet.time(changes.untilTs()) + ", " + Report.size(changes.bytes()));
      last = changes;
      end = new ChainEnd(end.chain(), changes.end());
    }
    return writer.release(link, end, changes.untilTs());
  }

  /** The chain cannot go on. A later one may, since losses leave the leases of the chains that they have ended. */
  private void leaveChain(String reason) throws IOException {
    // What is left of the old lease would only take space.
    link.call("RETENTION", "DROP", BackupSet.lease(end.chain()));
    List<BackupSet> all = BackupSet.allIn(storage);
    end = writer.livingChainAfter(end.chain(), link, all).orElse(null);
    last = null;
    if (end == null) beginAgain(reason);
    else extend(all);
  }

  private void beginAgain(String reason) throws IOException {
    report.say(reason + ", so this is a full one");
    end = writer.beginChain(link, kept);
  }
}
