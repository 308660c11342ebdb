package io.vertikv.proof.scale.cluster;

import io.vertikv.proof.run.HeavyClient;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.scale.cluster.MeasuredCluster.ClientKind;
import io.vertikv.proof.scale.load.RequestLoad.Request;
import io.vertikv.proof.scale.load.WrittenKeys;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Compares the CPU for a SET of a new key into a full cache with that for the same SET without {@code maxmemory}. */
final class FullCache {
  private static final int POLL_MILLIS = 200;
  private static final int POLLS_MAX = 3_000;
  /** A cache that is larger or smaller by this share of its limit fails the trial, because its cost would prove nothing. */
  private static final double TOLERANCE = 0.15;

  private final MeasuredCluster cluster;
  private final HeavyClient client;
  private long peakBytes;

  private FullCache(MeasuredCluster cluster, HeavyClient client) {
    this.cluster = cluster;
    this.client = client;
  }

  /** The cache is measured first, so the SETs without a limit have the benefit of more compiled code. */
  static void measure(MeasuredCluster cluster) throws IOException, InterruptedException {
    cluster.awaitBalance();
    double inCache;
    try (HeavyClient client = new HeavyClient(cluster.processes().node(0).connect(), _ -> {})) {
      inCache = new FullCache(cluster, client).cpuMicros();
      client.ask("CONFIG", "UNSET", "maxmemory", "maxmemory-policy");
    }
    cluster.figures().put(ScaleCost.CACHE_SET, inCache);
    double unlimited = CostRound.median(cluster.rounds(Request.NEW_SET, ClientKind.PLAIN), CostRound::cpuMicros);
    cluster.figures().put(ScaleCost.NEW_SET, unlimited);
    cluster.figures().put(ScaleCost.CACHE_FACTOR, inCache / unlimited);
  }

  /** The limit is about the size of the trial's keys, so each new key evicts another. */
  private double cpuMicros() throws IOException, InterruptedException {
    int keys = cluster.plan().keys();
    long limit = keys * client.number("MEMORY", "USAGE", WrittenKeys.name(keys - 1));
    client.ask("CONFIG", "SET", "maxmemory", Long.toString(limit), "maxmemory-policy", "allkeys-lru");
    for (int polls = 0; storedBytes() < (1 - TOLERANCE) * limit; polls++) {
      if (polls == POLLS_MAX) throw new TrialFailed("the cluster has not measured its size");
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    cluster.say("maxmemory is %,d", limit);
    List<CostRound> rounds = cluster.rounds(Request.NEW_SET, ClientKind.PLAIN,
        () -> peakBytes = Math.max(peakBytes, storedBytes()));
    cluster.figures().put(ScaleCost.CACHE_PEAK, 100.0 * peakBytes / limit);
    long left = client.number("DBSIZE");
    cluster.say("the cache holds %,d keys", left);
    if (Math.abs(left - keys) > TOLERANCE * keys)
      throw new TrialFailed("a cache for " + keys + " keys holds " + left);
    return CostRound.median(rounds, CostRound::cpuMicros);
  }

  private long storedBytes() throws IOException {
    return Long.parseLong(client.text("INFO", "memory").replaceFirst("(?s).*used_memory_dataset:(\\d+).*", "$1"));
  }
}
