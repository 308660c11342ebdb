package io.vertikv.transfer.backup;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Digest;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The files that lead to one point in time: a full backup, and the changes after it. Blocks; for one thread. */
public final class BackupMoment {
  /**
   * Names a moment, so that another process finds the same files although the storage has gained backups.
   *
   * @param full   the id of the full backup
   * @param digest of all manifests that lead to the moment
   */
  public record Pin(String full, long ts, String digest) {
    public void writeTo(ByteWriter out) { out.text(full).u64(ts).text(digest); }

    public static Pin readFrom(ByteReader in) { return new Pin(in.text(), in.u64(), in.text()); }
  }

  private static final int CONNECTIONS = 4;

  private final BackupStorage storage;
  private final Report report;
  private final RestorePlan plan;
  private final long ts;
  private final BackupManifest full;
  private final List<BackupManifest> changes = new ArrayList<>();
  private long keys;
  private long commands;

  /**
   * @param id of a full backup, to take it without later changes; null: the one that leads to {@code wantedTs}
   * @throws IOException the storage does not have the moment, or the data was incomplete then
   */
  public BackupMoment(BackupStorage storage, String id, long wantedTs, Report report) throws IOException {
    this(storage, id, wantedTs, HistoryChoice.NONE, report);
  }

  /** @throws IOException also if several histories have the moment, and the choice does not decide */
  public BackupMoment(BackupStorage storage, String id, long wantedTs, HistoryChoice choice, Report report)
      throws IOException {
    this(storage, plan(storage, id, wantedTs, choice, report), wantedTs, report);
  }

  private BackupMoment(BackupStorage storage, RestorePlan plan, long wantedTs, Report report) throws IOException {
    this.storage = storage;
    this.report = report;
    this.plan = plan;
    ts = Math.min(wantedTs, plan.untilTs());
    full = BackupManifest.of(plan.full(), storage);
    for (BackupSet set : plan.changes()) changes.add(BackupManifest.of(set, storage));
    requireWholeData();
  }

  private static RestorePlan plan(BackupStorage storage, String id, long wantedTs, HistoryChoice choice, Report report)
      throws IOException {
    List<BackupSet> all = BackupSet.atLeastOneIn(storage);
    if (id != null) return only(id, all);
    RestorePlan plan = choice.plan(storage, all, wantedTs, report);
    for (BackupSet set : all)
      if (wantedTs == Long.MAX_VALUE && !set.isComplete() && set.fromTs() >= plan.untilTs())
        report.warn(set.id() + " is later, but has no manifest and is not restored");
    return plan;
  }

  /** @throws IOException the storage does not have exactly the pinned backups */
  public static BackupMoment of(Pin pin, BackupStorage storage, Report report) throws IOException {
    List<BackupSet> all = BackupSet.atLeastOneIn(storage);
    BackupMoment found = new BackupMoment(storage, RestorePlan.from(only(pin.full, all).full(), all, pin.ts), pin.ts,
        report);
    if (found.pin().equals(pin)) return found;
    throw new IOException(storage + " does not have the backups with which the restore has begun");
  }

  public Pin pin() {
    String checksums = full.checksum() + changes.stream().map(BackupManifest::checksum).collect(Collectors.joining());
    return new Pin(full.id(), ts, Digest.SHA_256.hex(checksums.getBytes(StandardCharsets.US_ASCII)));
  }

  private void requireWholeData() throws IOException {
    for (BackupManifest set : changes)
      for (IncompleteSpans.Span span : set.source().incomplete())
        if (span.contains(ts))
          throw new IOException("at " + BackupSet.time(ts)
              + " the cluster had only a part of a large commit, of a restore "
              + "or of a full copy. Nothing was done; --at " + span.fromTs() + " restores the last moment before that ("
              + BackupSet.time(span.fromTs()) + "), and --at " + span.untilTs() + " the first one after it");
  }

  /** @param id may be the name of an encrypted set's folder */
  private static RestorePlan only(String id, List<BackupSet> all) throws IOException {
    return new RestorePlan(RestorePlan.fullOnes(all).stream()
        .filter(set -> EncryptedStorage.isFolder(id) ? id.startsWith(set.id()) : id.equals(set.id())).findFirst()
        .orElseThrow(() -> new IOException("there is no complete full backup " + id)), List.of());
  }

  long ts() { return ts; }

  BackupManifest full() { return full; }

  BackupManifest last() { return changes.isEmpty() ? full : changes.getLast(); }

  boolean isEncrypted() { return storage instanceof EncryptedStorage; }

  public MomentFiles files() {
    MomentFiles files = new MomentFiles(storage, report, plan.full(), full);
    for (int i = 0; i < changes.size(); i++)
      files.add(plan.changes().get(i), changes.get(i), commitTs -> commitTs > full.untilTs() && commitTs <= ts);
    return files;
  }

  /** The commits from the snapshot to the moment, each once. */
  public void readChanges(PastReader.Sink each) throws IOException {
    full.readCatchUp(storage, each);
    long reachedTs = full.untilTs();
    for (BackupManifest set : changes) {
      // Sets may overlap.
      long readTs = reachedTs;
      set.read(storage, commit -> {
        if (commit.ts() > readTs && commit.ts() <= ts) each.accept(commit);
      });
      reachedTs = set.untilTs();
    }
  }

  /**
   * Loads the snapshot and repeats the changes. What the cluster refuses is reported as lost.
   *
   * @param cluster has a lease on expired keys
   * @param filter  gives what is sent for a command; null: nothing
   */
  public void writeTo(RespLink.Opener cluster, UnaryOperator<WriteCommand> filter) throws IOException {
    try (BulkLoader loader = new BulkLoader(cluster, CONNECTIONS, BulkLoader.largeBufferBytes(), report::lost)) {
      full.read(storage, page -> {
        for (WriteCommand command : filtered(page, filter)) {
          loader.add(command);
          if (PartFile.isKey(command)) keys++;
        }
      });
      loader.finish();
    }
    try (Applier applier = new Applier(cluster, LeaseKeeper.newName("restore", cluster.runtime()), report::lost)) {
      readChanges(commit -> {
        List<WriteCommand> sent = filtered(commit, filter);
        // A large commit is stored in several pages, so its timestamp alone is no checkpoint.
        if (!sent.isEmpty()) applier.add(sent, commit.ts() + "+" + commands);
        commands += sent.size();
      });
      applier.finish();
    }
  }

  private List<WriteCommand> filtered(PastReader.Commit page, UnaryOperator<WriteCommand> filter) {
    report.progress(this::progress);
    return page.commands().stream().map(filter).filter(Objects::nonNull).toList();
  }

  String progress() { return progress(keys, commands); }

  public static String progress(long keys, long commands) {
    return Report.count(keys) + " keys, then " + Report.count(commands) + " commands";
  }

  @Override
  public String toString() { return BackupSet.time(ts) + ", timestamp " + ts; }
}
