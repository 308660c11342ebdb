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
      + "an earlier state, such as an older copy of its folders)";
  /** An idle archive writes a manifest this often, so that the storage shows how long nothing has changed. */
  private static final Duration IDLE_MAX = Duration.ofHours(1);

  private final BackupWriter writer;
  private final BackupStorage storage;
  private final ClusterLink link;
  private final Duration kept;
  private final Report report;
  /** Null: the storage has to be asked. */
  private ChainEnd end;
  /** The last set of changes that this process wrote; null: there is none. */
  private BackupManifest last;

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
    List<BackupSet> all = BackupSet.allIn(storage);
    Optional<ChainEnd> living = writer.livingChain(link, all);
    boolean joins = living.isPresent() && writer.isInHistory(link, living.get(), all);
    writer.full(link, joins ? living.get().chain() : BackupSet.newChain(link.runtime()));
  }

  /** A full backup that incremental ones are to follow: it joins the chain that has a lease, or begins a chain with one. */
  public void fullBeforeIncrements() throws IOException {
    List<BackupSet> all = BackupSet.allIn(storage);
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
    if (end != null) {
      storeChangesOrAll();
      return;
    }
    List<BackupSet> all = BackupSet.allIn(storage);
    writer.awaitEnds(link, all);
    List<BackupSet> full = RestorePlan.fullOnes(all);
    end = writer.livingChain(link, all).orElse(null);
    if (full.isEmpty()) beginAgain("there is no full backup here yet");
    else if (end == null) beginAgain(NOT_KEPT);
    else if (!writer.isInHistory(link, end, all)) beginAgain(ROLLED_BACK);
    else if (storeChangesOrAll())
      replaceIfDamaged(full.stream().filter(set -> set.chain().equals(end.chain())).toList().getLast());
  }

  /** Changes are of no use without their full backup. Only its manifest and the names of its parts are checked here. */
  private void replaceIfDamaged(BackupSet base) throws IOException {
    try {
      BackupManifest.of(base, storage);
    } catch (DamagedBackup damage) {
      report.warn(damage.getMessage() + ", so a full backup follows");
      writer.full(link, base.chain());
    }
  }

  /** False: the chain has ended, and a full backup has begun a new one. */
  private boolean storeChangesOrAll() throws IOException {
    String reason = NOT_KEPT;
    try {
      if (storeChanges()) return true;
    } catch (Refusal refusal) {
      if (!refusal.is(ErrorKind.TOO_OLD)) throw refusal;
      if (refusal.is(ErrorKind.OTHER_TIMELINE)) reason = ROLLED_BACK;
    }
    beginAgain(reason);
    return false;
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

  private void beginAgain(String reason) throws IOException {
    // What is left of the old lease would only take space.
    if (end != null) link.call("RETENTION", "DROP", BackupSet.lease(end.chain()));
    report.say(reason + ", so this is a full one");
    end = writer.beginChain(link, kept);
  }
}
