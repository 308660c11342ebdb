package io.vertikv.proof.volume;

import io.vertikv.proof.chaos.cluster.FaultSwitches;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.volume.KeyClients.KeyJob;
import io.vertikv.proof.volume.KeyClients.Pipelining;
import io.vertikv.proof.volume.KeyPipeline.Verb;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.tools.bench.ProcessUsage;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** The measurements of a loaded node. Each prints its figures as soon as it has them. */
final class VolumeProbes {
  private static final long MIB = 1 << 20;
  /** A node of 2 TB on 32 GB has a cache of 8 GB. */
  private static final int DATA_OVER_CACHE = 250;
  /** The smallest values that the settings allow. */
  private static final long BLOCK_CACHE_MIB_MIN = 8;
  private static final long MEMTABLES_MIB = 8;
  private static final long VERSION_CACHE_MIB = 1;

  private static final long COLD_GETS = 10_000;
  private static final int WARM_UP_FACTOR = 2;
  private static final Pipelining COLD_CLIENTS = new Pipelining(16, 1);
  private static final Pipelining SLOW_DISK_CLIENTS = new Pipelining(128, 1);
  private static final int SLOW_READ_MILLIS = 20;
  private static final int SLOW_SAMPLE_MILLIS = 7;

  private static final long SCANNED_KEYS = 200_000;
  /** The last digit of a name has 16 equally frequent values, so the matches tell how many keys a SCAN has examined. */
  private static final String SCAN_PATTERN = "*0";
  private static final int KEYS_PER_MATCH = 16;
  private static final long DELETED_KEYS = 200_000;
  private static final long SAMPLED_KEYS = 20_000;

  private static final double COUNT_TOLERANCE = 0.1;
  private static final int PATIENCE_IN_QUIET_TIMES = 10;
  private static final int POLL_MILLIS = 250;
  private static final int PROGRESS_MILLIS = 10_000;
  /** FLUSHALL has given the space back when the engine's files have shrunk by this factor. */
  private static final int SHRINK_FACTOR = 20;
  private static final int SHRINK_MILLIS_PER_MIB = 30;

  private final VolumeNode node;
  private final VolumePlan plan;
  private final long sizeBytes;
  private final long keyCount;
  private final VolumeResults results;
  private final PrintWriter out;

  VolumeProbes(VolumeNode node, VolumePlan plan, long sizeBytes, VolumeResults results, PrintWriter out) {
    this.node = node;
    this.plan = plan;
    this.sizeBytes = sizeBytes;
    this.results = results;
    this.out = out;
    keyCount = plan.keys().countFor(sizeBytes);
  }

  /** Kills the node and starts it again. The keys that were written last are read back, because they may be only in the log. */
  void restart() throws IOException, InterruptedException {
    put(VolumeFigure.KEYS, (double) keyCount);
    put(VolumeFigure.KEYS_BEFORE, (double) placementKeys());
    node.kill();
    put(VolumeFigure.FIRST_REPLY, seconds(node.open().toNanos()));
    put(VolumeFigure.KEYS_AFTER, (double) placementKeys());
    run(KeyJob.range(Verb.GET, plan.keys(), Math.max(0, keyCount - SAMPLED_KEYS), keyCount), plan.pipelining());
  }

  /** Regions are measured every ten seconds, so a wrong count gets some time to become right. */
  private long placementKeys() throws IOException, InterruptedException {
    boolean right = Poll.until(patience(), POLL_MILLIS, () -> {
      VolumeNode.PlacementCounts counts = node.placement();
      return counts.complete() && Math.abs(counts.keys() - keyCount) <= COUNT_TOLERANCE * keyCount;
    });
    if (!right)
      out.println("  placement's count is still wrong by over a tenth after " + patience().toSeconds() + " s");
    return node.placement().keys();
  }

  /** The settings that give the node caches and memtables of a 250th of its data together, or the smallest that it allows. */
  Map<String, String> smallCache() {
    long blockMib = Math.max(BLOCK_CACHE_MIB_MIN,
        sizeBytes / DATA_OVER_CACHE / MIB - MEMTABLES_MIB - VERSION_CACHE_MIB);
    long totalMib = blockMib + MEMTABLES_MIB + VERSION_CACHE_MIB;
    put(VolumeFigure.SMALL_CACHE, (double) totalMib);
    put(VolumeFigure.CACHE_SHARE, (double) sizeBytes / (totalMib * MIB));
    return Map.of("memory.block-cache", blockMib + "MiB", "memory.memtables", MEMTABLES_MIB + "MiB",
        "memory.version-cache",
        VERSION_CACHE_MIB + "MiB");
  }

  /** Call this after a start, when the cache is empty. */
  void scan() throws IOException {
    try (RespWire wire = node.connect()) {
      // The first SCAN loads classes, and opens tables.
      ask(wire, "SCAN", "0", "MATCH", SCAN_PATTERN, "COUNT", "1");
      FileTraffic before = node.traffic();
      String cursor = "0";
      long examined = 0;
      do {
        List<WireReply> page = WireReply.items(ask(wire, "SCAN", cursor, "MATCH", SCAN_PATTERN, "COUNT", "1000"));
        cursor = WireReply.text(page.getFirst());
        examined += (long) KEYS_PER_MATCH * WireReply.items(page.getLast()).size();
      } while (!cursor.equals("0") && examined < SCANNED_KEYS);
      if (cursor.equals("0") && examined < keyCount - KEYS_PER_MATCH)
        throw new TrialFailed(
            "a whole SCAN has found " + examined / KEYS_PER_MATCH + " matches among " + keyCount + " keys");
      put(VolumeFigure.SCAN_BYTES, (double) node.traffic().minus(before).readBytes() / examined);
    }
  }

  /** Writes further keys where a SCAN begins, and deletes them. */
  void scanAfterDeletes() throws IOException, InterruptedException {
    long count = Math.min(DELETED_KEYS, keyCount);
    for (Verb verb : List.of(Verb.SET, Verb.DEL))
      run(KeyJob.range(verb, SeededKeys.inFirstSlot(plan.seed()), 0, count), plan.pipelining());
    try (RespWire wire = node.connect()) {
      long beganNanos = System.nanoTime();
      ask(wire, "SCAN", "0");
      long nanos = System.nanoTime() - beganNanos;
      put(VolumeFigure.DELETES, (double) count);
      put(VolumeFigure.SCAN_AFTER_DELETES, seconds(nanos) * 1_000);
    }
  }

  /** Reads random keys with large values. */
  void coldGet() throws IOException, InterruptedException {
    long count = Math.clamp(keyCount / 10, 1, COLD_GETS);
    run(randomGets(0, WARM_UP_FACTOR * count), COLD_CLIENTS);
    FileTraffic before = node.traffic();
    long cpuNanos = ProcessUsage.of(node.pid()).cpuNanos();
    run(randomGets(WARM_UP_FACTOR * count, count), COLD_CLIENTS);
    FileTraffic added = node.traffic().minus(before);
    put(VolumeFigure.GET_KIB, added.readBytes() / 1024.0 / count);
    put(VolumeFigure.GET_READS, (double) added.reads() / count);
    put(VolumeFigure.GET_CPU, (ProcessUsage.of(node.pid()).cpuNanos() - cpuNanos) / 1e3 / count);
  }

  /** Delays each read of a file, and counts the reads that wait at the same time. */
  void slowDisk(FaultSwitches disk) throws InterruptedException {
    Duration quiet = VolumeNode.quietTime(sizeBytes);
    disk.delayReads(SLOW_READ_MILLIS);
    try (KeyClients clients = node.clients(randomGets((WARM_UP_FACTOR + 1) * COLD_GETS, Integer.MAX_VALUE),
        SLOW_DISK_CLIENTS)) {
      // The clients connect and log in during the warm-up.
      Poll.until(patience(), POLL_MILLIS, () -> clients.answered() >= SLOW_DISK_CLIENTS.connections());
      Thread.sleep(quiet);
      LongSummaryStatistics waiting = new LongSummaryStatistics();
      long answered = clients.answered();
      long beganNanos = System.nanoTime();
      while (!clients.endsWithin(SLOW_SAMPLE_MILLIS)) {
        waiting.accept(disk.delayedReads());
        long nanos = System.nanoTime() - beganNanos;
        // On a busy machine the node may not have run at all in that time. If the cache holds all data, no read ever waits.
        boolean seen = clients.answered() > answered && (waiting.getMax() > 0 || nanos > patience().toNanos());
        if (seen && nanos > 2 * quiet.toNanos()) break;
      }
      double rate = (clients.answered() - answered) / seconds(System.nanoTime() - beganNanos);
      put(VolumeFigure.READS_AT_ONCE, waiting.getAverage());
      put(VolumeFigure.READS_AT_ONCE_MAX, (double) waiting.getMax());
      put(VolumeFigure.SLOW_GETS, rate);
      disk.heal();
      clients.finish();
    }
  }

  private KeyJob randomGets(long firstDraw, long count) {
    SeededKeys keys = plan.keys();
    return new KeyJob(Verb.GET, keys, count, position -> keys.randomLarge(firstDraw + position, keyCount));
  }

  /** Starts the node on a folder that another program has written, and reads keys from all parts of the load. */
  void reopen() throws IOException, InterruptedException {
    Duration firstReply = node.open();
    long writtenBytes = node.traffic().writtenBytes();
    put(VolumeFigure.REOPEN_SECONDS, seconds(firstReply.toNanos()));
    put(VolumeFigure.REOPEN_MB, writtenBytes / 1e6);
    put(VolumeFigure.REOPEN_WRITTEN, 100.0 * writtenBytes / sizeBytes);
    long count = plan.parts().contains(VolumePart.READ_BACK) ? keyCount : Math.min(keyCount, SAMPLED_KEYS);
    // Every third key is small, so a step that is no multiple of 3 meets both kinds.
    long step = keyCount / count % 3 == 0 ? keyCount / count - 1 : keyCount / count;
    run(new KeyJob(Verb.GET, plan.keys(), count, position -> keyCount - 1 - position * step), plan.pipelining());
    put(VolumeFigure.REOPEN_READ_BACK, (double) count);
  }

  /** Checks the value of every key. */
  void readBack() throws InterruptedException {
    long beganNanos = System.nanoTime();
    run(KeyJob.range(Verb.GET, plan.keys(), 0, keyCount), plan.pipelining());
    put(VolumeFigure.READ_BACK, (double) keyCount);
    put(VolumeFigure.READ_BACK_RATE, sizeBytes / 1e6 / seconds(System.nanoTime() - beganNanos));
  }

  void flushAll() throws IOException, InterruptedException {
    try (RespWire wire = node.connect()) {
      // The lease would keep the deleted data.
      if (plan.shape().lease()) ask(wire, "RETENTION", "DROP", Shape.LEASE);
      node.settle(sizeBytes);
      long remainingBytes = Math.max(MIB, FolderUse.of(node.data()).engineBytes() / SHRINK_FACTOR);
      FileTraffic before = node.traffic();
      long beganNanos = System.nanoTime();
      ask(wire, "FLUSHALL");
      put(VolumeFigure.FLUSH_REPLY, seconds(System.nanoTime() - beganNanos));
      boolean shrunk = node.shrinksTo(remainingBytes, patience().plusMillis(SHRINK_MILLIS_PER_MIB * (sizeBytes / MIB)));
      put(VolumeFigure.FLUSH_SECONDS, shrunk ? seconds(System.nanoTime() - beganNanos) : Double.POSITIVE_INFINITY);
      node.settle(sizeBytes);
      double percent = 100.0 * node.traffic().minus(before).readBytes() / sizeBytes;
      put(VolumeFigure.FLUSH_READ, shrunk ? percent : Double.POSITIVE_INFINITY);
      if (!shrunk)
        out.printf(Locale.ROOT, "  the engine still has %,d bytes, and has read %.2f %% of the data%n",
            FolderUse.of(node.data()).engineBytes(), percent);
      long left = WireReply.number(ask(wire, "DBSIZE"));
      if (left != 0) throw new TrialFailed("DBSIZE is " + left + " after FLUSHALL");
    }
  }

  private void run(KeyJob job, Pipelining pipelining) throws InterruptedException {
    try (KeyClients clients = node.clients(job, pipelining)) {
      while (!clients.endsWithin(PROGRESS_MILLIS))
        out.printf(Locale.ROOT, "  %s: %,d of %,d keys%n", job.verb(), clients.answered(), job.count());
      if (clients.refusedBatches() > 0)
        out.println("  " + clients.refusedBatches() + " batches of " + job.verb() + " were sent again after: "
            + clients.lastRefusal());
    }
  }

  private static WireReply ask(RespWire wire, String... command) throws IOException {
    WireReply reply = wire.ask(command);
    if (reply instanceof WireReply.Failure(String message))
      throw new TrialFailed(command[0] + " was refused: " + message);
    return reply;
  }

  private Duration patience() { return VolumeNode.quietTime(sizeBytes).multipliedBy(PATIENCE_IN_QUIET_TIMES); }

  private static double seconds(long nanos) { return nanos / 1e9; }

  private void put(VolumeFigure figure, double value) {
    results.putProbe(sizeBytes, figure, value);
    out.println("  " + figure.title() + ": " + VolumeReport.number(value, figure.decimals()));
  }
}
