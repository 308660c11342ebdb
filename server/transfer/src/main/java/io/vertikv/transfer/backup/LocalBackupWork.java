package io.vertikv.transfer.backup;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Moves a backup's data through this process. */
record LocalBackupWork(RespLink.Opener cluster, BackupStorage storage, int threads, CopyPace pace,
    Report report) implements BackupWork {
  /** Neighbouring regions share a connection and their files, so that many small regions need no more of those than this. */
  private static final int SERIES_MAX = 128;

  @Override
  public CopyLeases leases() { return CopyLeases.OF_PROCESS; }

  @Override
  public Scanned scan(ClusterLink link, String id, SnapshotPoint snapshot) throws IOException {
    List<RespReply> cursors = ReplyParts.items(link.call("SNAPSHOT", "CURSORS"));
    int regionsPerSeries = Math.ceilDiv(cursors.size(), SERIES_MAX);
    int seriesCount = Math.ceilDiv(cursors.size(), regionsPerSeries);
    AtomicInteger done = new AtomicInteger();
    AtomicLong bytes = new AtomicLong();
    AtomicBoolean partial = new AtomicBoolean();
    Map<Integer, List<BackupManifest.Part>> parts = new ConcurrentSkipListMap<>();
    CopyJob.forEach(cluster.runtime(), "backup", threads, seriesCount, series -> {
      PartFile file = new PartFile(storage, id, series, true);
      PastReader.Sink store = page -> {
        int read = file.add(page);
        bytes.addAndGet(read);
        pace.pass(read);
        report.progress(() -> done + " of " + cursors.size() + " regions, " + Report.size(bytes.get()) + " read");
      };
      int first = series * regionsPerSeries;
      try (ClusterLink own = new ClusterLink(cluster)) {
        for (RespReply cursor : cursors.subList(first, Math.min(cursors.size(), first + regionsPerSeries))) {
          if (snapshot.scan(own, ReplyParts.text(cursor), store)) partial.set(true);
          done.incrementAndGet();
        }
      }
      parts.put(series, file.finish());
    });
    return new Scanned(parts.values().stream().flatMap(List::stream).toList(), partial.get(),
        PartFile.series(seriesCount));
  }

  @Override
  public FullEnd decideEnd(String id, ClusterLink.Attempt<FullEnd> find) throws IOException { return find.run(); }

  @Override
  public void writeManifest(BackupManifest manifest) throws IOException {
    manifest.writeTo(storage);
  }

  @Override
  public StoredChanges storeChanges(ClusterLink link, String id, TimelinePosition after, long untilTs)
      throws IOException {
    PartFile file = new PartFile(storage, id, 0, false);
    try {
      TimelinePosition reached = BackupWriter.readChanges(link, after, untilTs, pace, file::add);
      return new StoredChanges(id, reached, file.finish());
    } catch (Refusal refusal) {
      // Another writer may have stored these changes, and then nothing is wrong that an incomplete set should show.
      if (refusal.is(ErrorKind.TOO_OLD))
        for (String name : storage.list().keySet()) if (name.startsWith(id + "/")) storage.delete(name);
      throw refusal;
    }
  }
}
