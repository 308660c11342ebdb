package io.vertikv.transfer.backup;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.Release;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.LoadLimits;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out whether a cluster would take a restore, without changing its data. For one thread. */
public final class RestoreCheck {
  /** What a restore and its loaders send for any backup. */
  private static final List<WriteCommand> ALWAYS_SENT = List.of(WriteCommand.of(0, "FLUSHALL"),
      WriteCommand.of(0, "FUNCTION", "FLUSH"),
      WriteCommand.of(0, "REPLAY", "name"), WriteCommand.of(0, "RETENTION", "RENEW", "name"),
      WriteCommand.of(0, "RETENTION", "DROP", "name"));
  private static final WriteCommand ALLOW_OOM = WriteCommand.of(0, "ALLOW-OOM");

  private final RespLink.Opener cluster;
  private final ClusterLink link;
  private final NodeInfo node;
  private final Set<String> obstacles = new LinkedHashSet<>();

  private RestoreCheck(RespLink.Opener cluster, ClusterLink link) throws IOException {
    this.cluster = cluster;
    this.link = link;
    node = NodeInfo.of(link);
  }

  /**
   * Why a restore would fail or leave something out; empty: there is no known reason.
   *
   * @param storedBytes of the full backup's files
   */
  static List<String> obstacles(RespLink.Opener cluster, ClusterLink link, List<OrderedKeySpace> cleared,
      BackupContents contents, long storedBytes,
      RestoredUsers users, RestoredSettings settings) throws IOException {
    RestoreCheck check = new RestoreCheck(cluster, link);
    check.limits(contents);
    check.disks(storedBytes);
    // A sample that exceeds a limit would end its connection.
    if (check.obstacles.isEmpty())
      check.obstacles.addAll(
          check.refusals(
              Stream.of(ALWAYS_SENT, deletions(cleared), contents.samples(), users.samples()).flatMap(List::stream)
                  .toList()));
    if (check.obstacles.isEmpty()) {
      List<String> refusals = check.refusals(settings.samples());
      for (String obstacle : refusals.isEmpty() ? settings.obstacles() : refusals)
        check.obstacles.add("the settings (see --keep-settings): " + obstacle);
      check.obstacles.addAll(users.obstacles());
    }
    return List.copyOf(check.obstacles);
  }

  /** Each section may need a permission of its own. */
  private static List<WriteCommand> deletions(List<OrderedKeySpace> spaces) {
    return spaces.stream().flatMap(space -> space.sections().stream())
        .flatMap(keys -> keys.ranges().stream()
            .map(range -> WriteCommand.of(0, keys.space().command("DELRANGE"), range.start(), range.end())))
        .toList();
  }

  /** @throws IOException the cluster follows another server, which would write to it during and after a restore */
  public static void requireNotFollowing(ClusterLink link) throws IOException {
    if (LeaseKeeper.find(link, LeaseKeeper.FOLLOWING).isPresent() || CopyState.isStandby(link))
      throw new IOException("the cluster follows another server. Nothing was done; see ctl follow");
  }

  private void limits(BackupContents contents) throws IOException {
    if (node.clusterVersion() < Feature.FLOOR)
      obstacles.add("the cluster version is below " + Feature.FLOOR + ", that of release " + Release.FLOOR.number()
          + ": upgrade the cluster, or restore with the tools of its own release");
    require(contents.clusterVersion(), "the cluster version", node.clusterVersion());
    require(contents.databases(), "server.databases", LoadLimits.directive(link, "databases"));
    if (contents.wordBytes().amount() > BulkLoader.wordBytesMax(link))
      require(contents.wordBytes(), "limits.bulk-length", LoadLimits.directive(link, "proto-max-bulk-len"));
    require(contents.requestBytes(), "limits.pipeline-bytes", LoadLimits.directive(link, "client-query-buffer-limit"));
    if (!takesWords(contents.requestWords().amount()))
      obstacles.add("the changes need a limits.multibulk-count of about " + contents.requestWords().amount());
    long maxmemory = node.number("maxmemory");
    // The size of the keys is only known roughly, and that of the deleted ones counts for a moment longer.
    if (maxmemory > 0 && Math.max(contents.bytes(), node.number("used_memory_dataset")) > maxmemory / 2)
      for (String refusal : refusals(List.of(ALLOW_OOM)))
        obstacles.add("the data may exceed maxmemory; set that to 0 for the restore. " + refusal);
  }

  private void require(BackupContents.Need need, String limit, long present) {
    if (need.amount() > present)
      obstacles.add(limit + " is " + present + ", and " + need.by() + " needs " + need.amount());
  }

  /** No command tells this limit, but a node refuses a request at its first line. */
  private boolean takesWords(long count) throws IOException {
    if (count == 0) return true;
    try (RespLink own = link.patiently(cluster::open)) {
      own.tell("PING", Collections.nCopies((int) count, ""));
      return !own.in().reply().is(ErrorKind.TOO_MANY_WORDS);
    } catch (SocketException closed) {
      // The node has closed the connection before the whole request was sent.
      return false;
    }
  }

  private void disks(long storedBytes) throws IOException {
    try {
      long replicas = ClusterSettings.placementRows(link, "CONFIG", "settings").stream()
          .filter(row -> row.getString("setting").equals(PlacementSetting.REPLICAS.label()))
          .mapToLong(row -> row.getLong("value")).sum();
      lackOfDisk(ClusterSettings.placementRows(link, "STORES", "stores"), replicas, storedBytes)
          .ifPresent(obstacles::add);
    } catch (Refusal refusal) {
      // An older node does not tell. It still refuses the samples if its disk is full.
      if (refusal.is(ErrorKind.NO_PERMISSION)) obstacles.add("the disks cannot be checked: " + refusal.getMessage());
      else if (!refusal.isUnknownCommand()) throw refusal;
    }
  }

  /** A replica takes at least the bytes of the compressed files, and the present data is deleted. @param stores of PLACEMENT GET STORES */
  public static Optional<String> lackOfDisk(List<JsonObject> stores, long replicas, long storedBytes) {
    List<JsonObject> disks = stores.stream()
        .filter(store -> !store.getBoolean("gateway") && !store.getString("state").startsWith("remov"))
        .map(store -> store.getJsonObject("disk")).toList();
    if (disks.isEmpty() || disks.stream().anyMatch(Objects::isNull)) return Optional.empty();
    long copies = Math.min(replicas, disks.size());
    // No store holds two replicas of a region.
    long room = disks.stream()
        .mapToLong(disk -> Math.min(storedBytes, disk.getLong("available") + disk.getLong("used"))).sum();
    return room >= copies * storedBytes
        ? Optional.empty()
        : Optional.of("the disks have room for " + Report.size(room) + ", and the backup takes at least " + copies
            + " times " + Report.size(storedBytes));
  }

  /**
   * A node checks rights, cluster version, its disk and its role when it queues a command. So these are queued, on a
   * connection of their own, and the block ends with that connection.
   */
  private List<String> refusals(List<WriteCommand> samples) throws IOException {
    return link.patiently(() -> {
      List<String> refusals = new ArrayList<>();
      try (RespLink own = cluster.open()) {
        // Nothing may be sent before MULTI has succeeded: it would run.
        own.call("MULTI");
        for (WriteCommand sample : samples) {
          try {
            own.call(sample.words());
          } catch (Refusal refusal) {
            if (refusal.isPassing()) throw refusal;
            // IN_BLOCK comes after all checks of rights and state. OOM is about the data that the restore deletes.
            if (!refusal.is(ErrorKind.IN_BLOCK) && !refusal.is(ErrorKind.OOM))
              refusals.add((refusal.is(ErrorKind.ERR) ? sample.name() + ": " : "") + refusal.getMessage());
          }
        }
      }
      return refusals;
    });
  }
}
