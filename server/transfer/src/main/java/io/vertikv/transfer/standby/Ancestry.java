package io.vertikv.transfer.standby;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The servers from which a cluster gets its data, through links of any kind, the nearest first. A cluster that finds itself in the
 * ancestry of a source would close a loop, in which its full copy erases that source.
 *
 * <p>A standby keeps its ancestry in its role. A following node, and an order that is being checked, announce theirs in a
 * checkpoint, which expires if the node stops. An order is announced before its source is asked for the last time. So of two orders
 * that are given at once, at least one sees the other. The static methods block.
 *
 * @param ids of eight hexadecimal digits: the identities of clusters, and the parts of Redis' replication ids
 */
public record Ancestry(List<String> ids) {
  public static final Ancestry NONE = new Ancestry(List.of());
  private static final int ID_DIGITS = 8;
  /** A checkpoint has at most 1,024 bytes. */
  private static final int IDS_MAX = 120;
  private static final Pattern ID = Pattern.compile("[0-9a-f]{" + ID_DIGITS + "}");
  /** The checkpoint that holds the cluster's identity. A single node has no other. */
  private static final String IDENTITY = "identity";
  private static final long ANNOUNCED_MILLIS = 60_000;

  /** A checkpoint with the time at which it expires, a space, and the ids. */
  public enum Announcement {
    OF_ORDER("ancestry-order"), OF_FOLLOWER("ancestry-follower");

    private final String checkpoint;

    Announcement(String checkpoint) { this.checkpoint = checkpoint; }

    /** @param ancestry {@link #NONE} withdraws the announcement */
    public void write(ClusterLink own, Ancestry ancestry) throws IOException {
      String text = ancestry.isEmpty()
          ? ""
          : (Timestamps.millis(own.now()) + ANNOUNCED_MILLIS) + " " + ancestry.bounded().text();
      for (String stored = own.checkpoint(checkpoint); !stored.equals(text); stored = own.checkpoint(checkpoint))
        if (own.moveCheckpoint(checkpoint, stored, text)) return;
    }

    public Ancestry read(ClusterLink cluster) throws IOException {
      String[] words = cluster.checkpointIfAllowed(checkpoint).split(" ", -1);
      boolean holds = words.length == 2 && words[0].matches("\\d{1,18}") && !isPast(cluster, Long.parseLong(words[0]));
      return holds ? parse(words[1]) : NONE;
    }
  }

  public Ancestry {
    ids = ids.stream().distinct().toList();
  }

  /** The ids in a text, such as a replication id or a cluster's id. */
  public static Ancestry parse(String text) {
    return new Ancestry(ID.matcher(text).results().map(MatchResult::group).toList());
  }

  public String text() { return String.join("", ids); }

  public boolean isEmpty() { return ids.isEmpty(); }

  public Ancestry then(Ancestry further) {
    return new Ancestry(Stream.concat(ids.stream(), further.ids.stream()).toList());
  }

  public Ancestry without(Ancestry others) {
    return new Ancestry(ids.stream().filter(id -> !others.ids.contains(id)).toList());
  }

  public boolean overlaps(Ancestry other) { return !Collections.disjoint(ids, other.ids); }

  /** @throws IOException the ancestry is too long to be stored */
  Ancestry bounded() throws IOException {
    if (ids.size() > IDS_MAX)
      throw new IOException("the data would pass more than " + IDS_MAX + " servers, which is the limit");
    return this;
  }

  /** Drawn at first use. */
  public static String identity(ClusterLink cluster) throws IOException {
    String identity = cluster.checkpoint(IDENTITY);
    if (!identity.isEmpty()) return identity;
    cluster.moveCheckpoint(IDENTITY, "", parse(LeaseKeeper.newName(IDENTITY, cluster.runtime())).text());
    return identity(cluster);
  }

  /** The ids by which other clusters know this one. A standby of version 1.0.0 knows only the second. */
  public static Ancestry namesOf(ClusterLink own) throws IOException {
    return parse(identity(own)).then(parse(own.checkpoint(BackupMarks.CLUSTER)));
  }

  /** Without the cluster itself, and without an order that is being checked. */
  public static Ancestry of(ClusterLink cluster) throws IOException {
    return ofStandby(cluster).then(Announcement.OF_FOLLOWER.read(cluster));
  }

  /** None at a primary. */
  public static Ancestry ofStandby(ClusterLink cluster) throws IOException {
    try {
      return ClusterRole.read(cluster).ancestry();
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
      return NONE;
    }
  }

  /** The ancestry that a copy of the source has, as far as the login may read it. */
  public static Ancestry through(ClusterLink source) throws IOException {
    String identity = source.checkpointIfAllowed(IDENTITY);
    try {
      if (identity.isEmpty()) identity = identity(source);
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
    }
    return parse(identity).then(of(source));
  }

  /** False also if the cluster does not tell its time. */
  private static boolean isPast(ClusterLink cluster, long millis) throws IOException {
    try {
      return Timestamps.millis(cluster.now()) > millis;
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
      return false;
    }
  }

  /**
   * Carries out an order to follow the source, unless the order closes a loop, alone or with one that the source has got meanwhile.
   *
   * @param found what the source has just answered
   * @param again asks the source once more, also for the order that it is checking
   * @param start begins to follow, and stores or announces the ancestry
   * @throws Refusal LOOP
   */
  public static void order(ClusterLink own, String address, Ancestry found, ClusterLink.Attempt<Ancestry> again,
      CopyJob.Body start) throws IOException {
    try {
      Announcement.OF_ORDER.write(own, found);
      try {
        again.run().refuseLoop(namesOf(own), address);
        start.run();
      } finally {
        Announcement.OF_ORDER.write(own, NONE);
      }
    } catch (IOException failure) {
      // An interrupt may have ended either write. Until the announcement expires, replicas would be refused.
      if (Thread.currentThread().isInterrupted())
        ClusterLink.sendLast(own.opener(), link -> Announcement.OF_ORDER.write(link, NONE));
      throw failure;
    }
  }

  /** @param names of this cluster @throws Refusal LOOP: the source has this ancestry, so its data comes from this cluster */
  public void refuseLoop(Ancestry names, String source) throws Refusal {
    if (overlaps(names))
      throw new Refusal(ErrorKind.LOOP, source + " belongs to this cluster or follows it; nothing was changed");
  }
}
