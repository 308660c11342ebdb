package io.vertikv.transfer.copy;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.txn.lease.RetentionLease;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds a retention lease of a cluster, and renews it on a thread of its own. Any thread. */
public final class LeaseKeeper implements Closeable {
  /** For work that nobody goes on with when its process has ended. */
  public static final Duration SHORT = Duration.ofMinutes(3);

  /** The name of the lease that a cluster has while a node follows a master. */
  public static final String FOLLOWING = "follow";
  private static final Logger LOG = LoggerFactory.getLogger(LeaseKeeper.class);
  private static final long RENEWAL_MILLIS = 5_000;
  private static final int NAME_AT = 1;
  private static final int FROM_AT = 5;
  private static final int TTL_AT = 7;

  private final RespLink.Opener cluster;
  private final String name;
  private final long ts;
  private final CopyRuntime.Task renewer;
  private volatile long doneTs;
  private volatile IOException lost;

  private LeaseKeeper(RespLink.Opener cluster, String name, long ts) {
    this.cluster = cluster;
    this.name = name;
    this.ts = ts;
    renewer = cluster.runtime().start("lease " + name, this::renew);
  }

  /** A name that nobody else has: the purpose, and some digits. */
  public static String newName(String purpose) {
    return newName(purpose, CopyRuntime.SYSTEM);
  }

  public static String newName(String purpose, CopyRuntime runtime) {
    return purpose + "-" + HexFormat.of().toHexDigits(runtime.random().nextInt());
  }

  /** In place of one of the name. */
  public static LeaseKeeper create(RespLink.Opener cluster, String name, Duration lasts, RetentionLease.Kind... kinds)
      throws IOException {
    try (ClusterLink link = new ClusterLink(cluster)) {
      return keep(cluster, name, create(link, name, lasts, kinds));
    }
  }

  /** The same without a keeper; returns its timestamp. */
  public static long create(ClusterLink link, String name, Duration lasts, RetentionLease.Kind... kinds)
      throws IOException {
    WriteCommand create = WriteCommand.of(WriteCommand.NO_DATABASE, "RETENTION", "CREATE", name, lasts.toSeconds(),
        List.of(kinds));
    boolean[] again = {listed(link, name).isPresent()};
    return link.patiently(() -> {
      if (again[0]) link.call("RETENTION", "DROP", name);
      again[0] = true;
      return ReplyParts.integer(Refusal.unless(link.once(List.of(create)).getFirst()));
    });
  }

  /** Of one that there is. */
  public static LeaseKeeper keep(RespLink.Opener cluster, String name, long ts) {
    return new LeaseKeeper(cluster, name, ts);
  }

  /** From when the lease of this name keeps; empty: a region lacks it, so no reader can rely on it. */
  public static OptionalLong find(ClusterLink link, String name) throws IOException {
    List<RespReply> fields = listed(link, name).orElse(null);
    if (fields == null) return OptionalLong.empty();
    for (int i = 0; i < fields.size(); i += 2)
      if (ReplyParts.text(fields.get(i)).equals(RegionTask.ListLeases.MISSING)) return OptionalLong.empty();
    return OptionalLong.of(ReplyParts.integer(fields.get(FROM_AT)));
  }

  /** The lease's fields in RETENTION LIST; empty: no region holds it. */
  private static Optional<List<RespReply>> listed(ClusterLink link, String name) throws IOException {
    for (RespReply lease : ReplyParts.items(link.call("RETENTION", "LIST"))) {
      List<RespReply> fields = ReplyParts.items(lease);
      if (ReplyParts.text(fields.get(NAME_AT)).equals(name)) return Optional.of(fields);
    }
    return Optional.empty();
  }

  /** From when each lease keeps, by its name. A name may have any bytes, and each is one character here. */
  public static Map<String, Long> all(ClusterLink link) throws IOException {
    return fieldByName(link, FROM_AT);
  }

  /** The seconds after which each lease lapses, by its name as in {@link #all}. */
  public static Map<String, Long> secondsLeft(ClusterLink link) throws IOException {
    return fieldByName(link, TTL_AT);
  }

  private static Map<String, Long> fieldByName(ClusterLink link, int at) throws IOException {
    Map<String, Long> all = new LinkedHashMap<>();
    for (RespReply lease : ReplyParts.items(link.call("RETENTION", "LIST"))) {
      List<RespReply> fields = ReplyParts.items(lease);
      all.put(new String(ReplyParts.bytes(fields.get(NAME_AT)), StandardCharsets.ISO_8859_1),
          ReplyParts.integer(fields.get(at)));
    }
    return all;
  }

  /** False: a region does not have it. @param doneTs 0: it keeps from where it does */
  public static boolean renew(ClusterLink link, String name, long doneTs) throws IOException {
    try {
      link.call("RETENTION", "RENEW", name, doneTs == 0 ? List.of() : doneTs);
      return true;
    } catch (Refusal refusal) {
      if (refusal.is(ErrorKind.NO_LEASE)) return false;
      throw refusal;
    }
  }

  /** As it was made or taken over with. */
  public long ts() { return ts; }

  /** What is older is not needed any more. */
  public void release(long upToTs) { doneTs = upToTs; }

  /** @throws IOException it has lapsed, or was dropped */
  public void check() throws IOException {
    if (lost != null) throw lost;
  }

  /** As {@link #check}, but asks the cluster instead of relying on the last renewal. */
  public void confirm(ClusterLink link) throws IOException {
    try {
      renewOnce(link);
    } catch (Refusal refusal) {
      // Work that ends within the lease's time needs no permission to renew it.
      if (!refusal.is(ErrorKind.NO_PERMISSION)) throw refusal;
      if (find(link, name).isEmpty()) noteLoss();
    }
    check();
  }

  private void renewOnce(ClusterLink link) throws IOException {
    if (!renew(link, name, doneTs)) noteLoss();
  }

  private void noteLoss() {
    lost = new Refusal(ErrorKind.NO_LEASE,
        "the retention lease " + name + " has lapsed, was dropped, or exceeded disk.lease-max");
  }

  private void renew() {
    while (lost == null && !Thread.currentThread().isInterrupted()) {
      try (ClusterLink link = new ClusterLink(cluster)) {
        cluster.runtime().pause(RENEWAL_MILLIS);
        renewOnce(link);
      } catch (IOException failure) {
        LOG.debug("the lease {} was not renewed: {}", name, failure.toString());
      }
    }
  }

  /** It stays until it lapses, for somebody who goes on. */
  public void leave() { renewer.interrupt(); }

  /** Drops it, if the cluster answers soon; else it lapses. */
  @Override
  public void close() {
    leave();
    try {
      ClusterLink.sendLast(cluster, link -> link.call("RETENTION", "DROP", name));
    } catch (IOException failure) {
      LOG.warn("the retention lease {} is left to lapse: {}", name, failure.getMessage());
    }
  }
}
