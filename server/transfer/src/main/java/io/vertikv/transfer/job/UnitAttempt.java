package io.vertikv.transfer.job;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.resp.change.SnapshotCursor;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.MomentFiles;
import io.vertikv.transfer.backup.PartFile;
import io.vertikv.transfer.backup.SnapshotPoint;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/** Does one {@link WorkRequest}. Blocks; for one thread, but for {@link #bytes}. */
final class UnitAttempt {
  /** A unit of a backup ends after so many bytes, with the value or the commit that it is in. This bounds what a failure repeats. */
  private static final long BYTES_MAX = 64 << 20;
  private static final int LOADER_CONNECTIONS = 4;
  private static final int LOSSES_NAMED_MAX = 10;
  private static final String SHARE_ADVICE = ". All nodes need the same folder at that path, or the same bucket";

  private final WorkerJob job;
  private final WorkRequest request;
  private final JobPace.ThreadPace pace;
  private final List<String> written = new ArrayList<>();
  private final List<KeyRange> done = new ArrayList<>();
  private final List<String> firstLost = new ArrayList<>();
  private List<BackupManifest.Part> parts = List.of();
  private Bytes needs = Bytes.EMPTY;
  private boolean found;
  private long keys;
  private long losses;

  UnitAttempt(WorkerJob job, WorkRequest request) {
    this.job = job;
    this.request = request;
    pace = job.pace().forThread();
  }

  /** The files of an attempt, or of a coordinator's own, have names that no other has. */
  static String series(long token, long attempt) {
    return HexFormat.of().toHexDigits(token) + "-" + attempt;
  }

  long bytes() { return pace.bytes(); }

  UnitResult run() throws IOException {
    switch (request.task()) {
      case UnitTask.Rest _ -> {}
      case UnitTask.FindProbe probe -> find(probe);
      case UnitTask.StoreKeys task -> storeKeys(task);
      case UnitTask.StoreCommits task -> storeCommits(task, request.ranges().getFirst());
      case UnitTask.ReadFiles task -> read(task);
      case UnitTask.TryTarget task -> tryTarget(task.probe());
      case UnitTask.VerifyFiles _ -> verify(request.ranges().getFirst());
    }
    synchronized (firstLost) {
      return new UnitResult(job.node().store(), done, bytes(), keys, parts, found, needs, losses,
          List.copyOf(firstLost));
    }
  }

  private void find(UnitTask.FindProbe probe) throws IOException {
    BackupStorage storage = job.storage();
    try {
      if (!probe.content().equals(new String(storage.get(probe.file()), StandardCharsets.UTF_8)))
        throw new IOException(probe.file() + " has another content");
    } catch (IOException failure) {
      throw new IOException(
          "this node does not see the file that the coordinating node has written to " + storage + " ("
              + JobFailure.of(failure).cause() + ")" + SHARE_ADVICE,
          failure);
    }
  }

  private void tryTarget(UnitTask.FindProbe probe) throws IOException {
    find(probe);
    String own = probe.file() + "-" + job.node().store();
    job.storage().put(own, probe.content().getBytes(StandardCharsets.UTF_8));
    job.storage().delete(own);
  }

  private void verify(KeyRange piece) throws IOException {
    Optional<String> damage = job.verifier().damageIn(piece, job.storage(), pace);
    found = damage.isPresent();
    needs = Bytes.utf8(damage.orElse(""));
    done.add(piece);
  }

  private PartFile newFile(String set, boolean full) throws IOException {
    return new PartFile(new OwnFiles(job.storage()), set, series(request.token(), request.attempt()), full);
  }

  private void storeKeys(UnitTask.StoreKeys task) throws IOException {
    PartFile file = newFile(task.set(), true);
    try (ClusterLink link = new ClusterLink(job.node().cluster())) {
      for (KeyRange range : request.ranges())
        if (bytes() < BYTES_MAX) done.add(scan(link, task.snapshot(), range, file));
    }
    parts = file.finish();
  }

  /** Returns the part of the range that it has read, which is not empty. */
  private KeyRange scan(ClusterLink link, SnapshotPoint snapshot, KeyRange range, PartFile file) throws IOException {
    for (String cursor = ReplyParts.text(SnapshotCursor.at(range).toReply()); cursor != null;) {
      SnapshotPoint.Page page = snapshot.read(link, cursor);
      found |= page.partial();
      pace.pass(file.add(page.keys()));
      cursor = page.next();
      if (cursor == null || bytes() < BYTES_MAX) continue;
      SnapshotCursor next = SnapshotCursor.parse(cursor);
      if (next.offset() == KeyPart.NEW && !Arrays.equals(next.rest().start(), range.start()))
        return new KeyRange(range.start(), next.rest().start());
    }
    return range;
  }

  private void storeCommits(UnitTask.StoreCommits task, KeyRange times) throws IOException {
    long fromTs = JobRanges.from(times);
    long untilTs = JobRanges.to(times);
    PartFile file = newFile(task.set(), false);
    PastReader.Changes changes = PastReader.Changes.upTo(new TimelinePosition(fromTs, task.timeline()));
    try (ClusterLink link = new ClusterLink(job.node().cluster())) {
      while (changes.untilTs() < untilTs
          && (bytes() < BYTES_MAX || changes.endsWithinCommit() || changes.untilTs() == fromTs)) {
        changes = PastReader.next(link, changes);
        long read = 0;
        for (PastReader.Commit commit : changes.commits()) if (commit.ts() <= untilTs) read += file.add(commit);
        pace.pass(read);
      }
    }
    parts = file.finish();
    done.add(JobRanges.of(fromTs, Math.min(untilTs, changes.untilTs())));
  }

  private void read(UnitTask.ReadFiles task) throws IOException {
    MomentFiles files = filesOf(task.moment());
    for (KeyRange range : request.ranges()) {
      int from = (int) JobRanges.from(range);
      int to = (int) JobRanges.to(range);
      switch (task.use()) {
        case CHECK -> needs = files.checkForSum(from, to, pace);
        case FIND_VERSIONS -> found = files.findVersions(from, to, pace);
        case LOAD -> load(files, from, to);
      }
      done.add(range);
    }
  }

  private MomentFiles filesOf(BackupMoment.Pin moment) throws IOException {
    BackupStorage storage = job.storage();
    try {
      return job.files(moment);
    } catch (IOException failure) {
      throw new IOException(
          "this node does not see the backups that the coordinating node has found in " + storage + " ("
              + JobFailure.of(failure).cause() + ")" + SHARE_ADVICE,
          failure);
    }
  }

  private void load(MomentFiles files, int from, int to) throws IOException {
    int bufferBytes = Math.max(BulkLoader.SMALL_BUFFER_BYTES, BulkLoader.largeBufferBytes() / 2);
    try (BulkLoader loader = new BulkLoader(RestoreFence.writer(job.node().cluster(), request.token()),
        LOADER_CONNECTIONS, bufferBytes, this::lost)) {
      keys = files.load(from, to, pace, loader);
      loader.finish();
    }
  }

  /** On the threads of the loader. */
  private void lost(String what) {
    synchronized (firstLost) {
      losses++;
      if (firstLost.size() < LOSSES_NAMED_MAX) firstLost.add(JobProgress.shortened(what));
    }
  }

  /** When the attempt has ended, and no coordinator has heard of its result. */
  void deleteFiles() throws IOException {
    for (String name : written) job.storage().delete(name);
  }

  /** Notes the files that the attempt writes, and the time that it waits for them. */
  private final class OwnFiles implements BackupStorage {
    private final BackupStorage storage;

    OwnFiles(BackupStorage storage) { this.storage = storage; }

    @Override
    public void put(String name, byte[] content) throws IOException {
      long beganNanos = job.node().runtime().nanoTime();
      storage.put(name, content);
      written.add(name);
      pace.waited(job.node().runtime().nanoTime() - beganNanos);
    }

    @Override
    public byte[] get(String name) throws IOException { return storage.get(name); }

    @Override
    public NavigableMap<String, Long> list() throws IOException { return storage.list(); }

    @Override
    public void delete(String name) throws IOException { storage.delete(name); }

    @Override
    public void close() {}
  }
}
