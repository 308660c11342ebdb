package io.vertikv.transfer.standby;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.replication.RedisReplication.MasterLogin;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterIndexes;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.LoadLimits;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.standby.ClusterRole.Phase;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.IncompleteCopy;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The orders that change a cluster's role. Each checks that it is no mistake and stores the new role; the worker does the rest.
 * Any node takes them. All methods block, and throw an {@link IOException} with the reason for a refusal.
 */
public final class StandbyOrders {
  private static final int ORDER_TRIES = 5;
  private static final Logger LOG = LoggerFactory.getLogger(StandbyOrders.class);
  private static final Duration GLANCE = Duration.ofSeconds(1);
  /** An oracle runs some seconds ahead of its clock after a failover. */
  private static final long CLOCK_WAIT_MILLIS_MAX = 10_000;

  private final StandbyNode node;

  public StandbyOrders(StandbyNode node) { this.node = node; }

  private ClusterLink connect(String addresses, boolean tls, MasterLogin login) {
    ClusterRole any = ClusterRole.of(SharedSettings.NONE).withPeer("", addresses, tls);
    return new ClusterLink(new PeerCluster(node, () -> any, () -> login).allowingOom(), GLANCE);
  }

  private ClusterLink connect(ClusterRole role) { return new ClusterLink(PeerCluster.of(node, () -> role), GLANCE); }

  /** Makes this cluster a standby. At a standby of that primary it only changes the addresses and the login, unless it is forced. */
  public void follow(String addresses, MasterLogin login, boolean tls, boolean force) throws IOException {
    try (ClusterLink own = node.link(); ClusterLink primary = connect(addresses, tls, login)) {
      ClusterRole role = node.role(own);
      ClusterRole its = roleOfPrimary(primary, addresses);
      // During a switchover each cluster names the other, so a change of addresses is not checked for loops.
      boolean goesOn = role.phase() != Phase.PRIMARY && !force
          && role.peer().equals(primary.checkpointIfAllowed(BackupMarks.CLUSTER));
      Ancestry ancestry = goesOn ? role.ancestry() : admit(own, primary, its, addresses);
      if (LeaseKeeper.find(own, LeaseKeeper.FOLLOWING).isPresent() || node.frontEnd().replication().isFollowing())
        throw new IOException("this cluster follows another server; end that with ctl follow --stop");
      requireFit(own, primary);
      if (goesOn) {
        store(login, own);
        role.replaceBy(role.ownedBy(node).withPeer(role.peer(), addresses, tls), node);
        return;
      }
      if (!force) requireEmpty(role, own, primary);
      Ancestry.order(own, addresses, ancestry,
          () -> Ancestry.Announcement.OF_ORDER.read(primary).then(Ancestry.through(primary)), () -> {
            String id = BackupMarks.clusterId(primary);
            store(login, own);
            role.replaceBy(ClusterRole.copying(node).withPeer(id, addresses, tls).withAncestry(ancestry), node);
          });
    }
  }

  /** The ancestry that a copy of the other cluster has. @throws IOException that cluster cannot be this one's primary */
  private static Ancestry admit(ClusterLink own, ClusterLink other, ClusterRole its, String addresses)
      throws IOException {
    // The id names this cluster's lease at the primary.
    BackupMarks.clusterId(own);
    Ancestry names = Ancestry.namesOf(own);
    Ancestry ancestry = Ancestry.through(other);
    boolean isStandby = its.phase() != Phase.PRIMARY;
    ancestry.refuseLoop(names, isStandby ? addresses + " is a standby itself, and" : addresses);
    if (isStandby) throw new IOException(addresses + " is a standby itself");
    return ancestry;
  }

  private static ClusterRole roleOfPrimary(ClusterLink primary, String addresses) throws IOException {
    try {
      return ClusterRole.read(primary);
    } catch (Refusal refusal) {
      throw new IOException(addresses + (refusal.isUnknownCommand()
          ? " is no VertiKV of cluster version " + Feature.FLOOR + " or later"
          : " says: " + refusal.getMessage()), refusal);
    }
  }

  /** Runs an order. A worker, or the same order at another node, may change the role between its checks and its compare-and-set. */
  public static <T> T repeated(Callable<T> order) throws Exception {
    for (int tries = 1;; tries++) {
      try {
        return order.call();
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.ROLE_CHANGED) || tries == ORDER_TRIES) throw refusal;
      }
    }
  }

  /** The error that the sender of a failed order gets. */
  public static RespReply replyTo(Exception failure) {
    boolean hasCode = failure instanceof Refusal refusal
        && Stream.of(ErrorKind.ERR, ErrorKind.LOOP, ErrorKind.SWITCHED, ErrorKind.INCOMPLETE).anyMatch(refusal::is);
    return RespReply.error(((hasCode ? "" : "ERR ") + failure.getMessage()).replaceAll("\\p{Cntrl}", " "));
  }

  /** Checks that this cluster can hold what the other one may send, and that the login may read it. */
  private static void requireFit(ClusterLink own, ClusterLink primary) throws IOException {
    for (String limit : List.of("databases", "proto-max-bulk-len"))
      if (LoadLimits.directive(own, limit) < LoadLimits.directive(primary, limit))
        throw new IOException("the following cluster must not have a lower " + limit + " than the followed one");
    primary.call("STANDBY", "USERS");
    byte[] user = ReplyParts.bytes(primary.call("ACL", "WHOAMI"));
    for (String needed : List.of("CHANGES 1", "SNAPSHOT SCAN-KEPT 1 0 x", "RETENTION CREATE x 1 CHANGES", "BEGIN",
        "ROLLBACK")) {
      String verdict = ReplyParts.text(primary.call("ACL", "DRYRUN", user, List.of(needed.split(" ", -1))));
      if (!verdict.equals("OK")) throw new IOException(verdict);
    }
  }

  private static void requireEmpty(ClusterRole role, ClusterLink own, ClusterLink primary) throws IOException {
    if (role.isPartial() || role.isRestoring())
      throw new IOException("this cluster has an incomplete copy. Nothing was changed; --force erases it");
    List<String> found = new ArrayList<>();
    if (own.hasRedisKeys()) found.add("keys");
    for (OrderedKeySpace space : KeySpaces.ORDERED) if (own.hasRows(space)) found.add(space.title());
    if (!ReplyParts.items(own.call("FUNCTION", "LIST")).isEmpty()) found.add("functions");
    if (ClusterIndexes.exist(own)) found.add("search indexes");
    if (!userNames(primary).containsAll(userNames(own))) found.add("users of its own");
    if (!found.isEmpty())
      throw new IOException(
          "this cluster has " + String.join(", ", found) + ". Nothing was changed; --force erases them");
  }

  private static Set<String> userNames(ClusterLink cluster) throws IOException {
    Set<String> names = new HashSet<>();
    for (RespReply name : ReplyParts.items(cluster.call("ACL", "USERS"))) names.add(ReplyParts.text(name));
    return names;
  }

  /** Any node may come to need it. */
  private static void store(MasterLogin login, ClusterLink own) throws IOException {
    if (login.user().isEmpty() && login.password().isEmpty()) own.call("CONFIG", "UNSET", "masteruser", "masterauth");
    else own.call("CONFIG", "STORE", "masteruser", login.user(), "masterauth", login.password());
  }

  /** Begins a switchover, unless one is under way. @param ownAddresses empty: as last time, or the advertised ones */
  public void switchOver(String ownAddresses) throws IOException {
    try (ClusterLink own = node.link()) {
      ClusterRole role = node.role(own);
      if (role.phase() == Phase.SWITCHING) return;
      if (role.phase() != Phase.FOLLOWING)
        throw new IOException(role.phase() == Phase.PRIMARY
            ? "this cluster is a primary; send the command to its standby"
            : "this cluster does not follow yet; see ctl standby status");
      try (ClusterLink primary = connect(role)) {
        ClusterRole.read(primary);
      } catch (IOException failure) {
        throw new IOException(failure.getMessage() + ". If the primary is lost, use ctl standby promote", failure);
      }
      role.replaceBy(
          role.switching(node, PeerCluster.split(ownAddresses).isEmpty() ? role.ownAddresses() : ownAddresses),
          node);
    }
  }

  /**
   * Asks the primary to try what it will do in a switchover.
   *
   * @param ownAddresses as for {@link #switchOver}
   * @throws IOException why a switchover would fail
   */
  public void checkSwitchover(String ownAddresses) throws IOException {
    try (ClusterLink own = node.link()) {
      ClusterRole role = node.role(own);
      if (role.phase() == Phase.PRIMARY || role.phase() == Phase.YIELDED)
        throw new IOException("this cluster is a primary; send the command to its standby");
      String addresses = PeerCluster.split(ownAddresses).isEmpty() ? PeerCluster.ownAddresses(own, role) : ownAddresses;
      MasterLogin login = node.frontEnd().replication().login();
      try (ClusterLink primary = connect(role)) {
        if (role.phase() == Phase.COPYING) copyUsers(own, primary);
        primary.call("STANDBY", "YIELD", addresses, login.user(), login.password(),
            role.tls() ? List.of("TLS") : List.of(), "DRYRUN");
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.SYNTAX)) throw new IOException("the primary says: " + refusal.getMessage(), refusal);
        checkOwnLogin(addresses, role.tls(), login);
      }
    }
  }

  /** The primary will log in as one of its users, which would otherwise arrive only at the end of the copy. */
  private void copyUsers(ClusterLink own, ClusterLink primary) throws IOException {
    byte[] table = ReplyParts.bytes(primary.call("STANDBY", "USERS"));
    for (ClusterRole role = node.role(own); role.phase() == Phase.COPYING;) {
      try (ClusterLink writer = new ClusterLink(node.writingAs(role.writer()), StandbyNode.PATIENCE)) {
        writer.call("STANDBY", "SETUSERS", table);
        return;
      } catch (Refusal refusal) {
        // A worker draws a new token when it starts.
        long refused = role.writer();
        role = node.role(own);
        if (role.writer() == refused)
          throw new IOException("the users cannot be copied: " + refusal.getMessage(), refusal);
      }
    }
  }

  /** A primary of version 1.0.0 makes no dry run, so this cluster tries the login that it would offer. */
  private void checkOwnLogin(String addresses, boolean tls, MasterLogin login) throws IOException {
    try (ClusterLink self = connect(addresses, tls, login)) {
      ClusterRole.read(self);
    } catch (IOException failure) {
      throw new IOException("the login that the primary is offered fails here (" + failure.getMessage()
          + "), and the primary is too old to say whether its own masteruser and masterauth work", failure);
    }
  }

  /** Drops the lease of a standby that was retired. That cluster needs a new copy to follow again. */
  public void forget(String standby) throws IOException {
    try (ClusterLink own = node.link()) {
      if (!FeedLeases.standbys(LeaseKeeper.all(own)).containsKey(standby))
        throw new IOException("this cluster has no standby " + standby + "; see ctl standby status");
      FeedLeases.drop(own, standby);
    }
  }

  /** After a switchover: true once the old primary is this cluster's standby. */
  public boolean isFollowedByPeer() throws IOException {
    ClusterRole role = node.knownRole();
    try (ClusterLink old = connect(role)) {
      return role.handover().ts() != 0 && ClusterRole.read(old).phase() == Phase.FOLLOWING;
    }
  }

  /**
   * STANDBY YIELD. The writes stop only if this cluster will be able to follow the other one.
   *
   * @param dryRun only checks that, and changes nothing
   */
  public void yieldTo(String addresses, MasterLogin offered, boolean tls, boolean dryRun) throws IOException {
    MasterLogin login = loginAt(addresses, tls, offered);
    try (ClusterLink own = node.link(); ClusterLink standby = connect(addresses, tls, login)) {
      ClusterRole role = node.role(own);
      ClusterRole its = ClusterRole.read(standby);
      String id = BackupMarks.clusterId(standby);
      if ((dryRun ? its.phase() == Phase.PRIMARY : its.phase() != Phase.SWITCHING)
          || !its.peer().equals(BackupMarks.clusterId(own)))
        throw new IOException(addresses + " is not the standby that has begun a switchover; see --address");
      if (role.phase() != Phase.PRIMARY && !(role.phase() == Phase.YIELDED && role.peer().equals(id)))
        throw new IOException("it is a standby itself");
      if (LeaseKeeper.find(own, LeaseKeeper.FOLLOWING).isPresent()) throw new IOException("it follows another server");
      if (role.isRestoring()) throw new IOException(IncompleteCopy.OF_BACKUP.cause());
      if (!dryRun && role.switchover() == its.switchover()) return;
      requireFit(own, standby);
      if (dryRun) return;
      Ancestry ancestry = Ancestry.parse(Ancestry.identity(standby));
      store(login, own);
      role.replaceBy(ClusterRole.yielded(node, its).withPeer(id, addresses, tls).withAncestry(ancestry), node);
      LOG.info("writes have stopped for a switchover to {}", addresses);
    }
  }

  /** As {@link #yieldTo}. A passing refusal keeps its code, so that the standby asks again and does not cancel the switchover. */
  public RespReply replyToYield(String addresses, MasterLogin offered, boolean tls, boolean dryRun) throws IOException {
    try {
      yieldTo(addresses, offered, tls, dryRun);
      return RespReply.OK;
    } catch (Refusal refusal) {
      if (!refusal.isPassing()) throw refusal;
      return RespReply.error(refusal.getMessage());
    }
  }

  /** Both clusters have the same users, but each may have a password of its own for the default one. */
  private MasterLogin loginAt(String addresses, boolean tls, MasterLogin offered) throws IOException {
    IOException last = null;
    for (MasterLogin login : new LinkedHashSet<>(List.of(offered, node.frontEnd().replication().login()))) {
      try (ClusterLink standby = connect(addresses, tls, login)) {
        ClusterRole.read(standby);
        return login;
      } catch (IOException failure) {
        last = failure;
      }
    }
    throw new IOException(
        "it cannot log in at the standby (" + last.getMessage() + "). If the address is wrong, see --address. "
            + "If the passwords differ, give the primary that of the standby with CONFIG STORE masterauth",
        last);
  }

  /**
   * Makes a standby a primary without its old primary. At a primary it does nothing.
   *
   * @param force also if the other cluster answers, or the data is partial
   * @return a sentence on the state of the data
   */
  public String promote(boolean force) throws IOException {
    try (ClusterLink own = node.link()) {
      ClusterRole before = node.role(own);
      if (before.phase() == Phase.PRIMARY) return "it was no standby";
      boolean answers = answers(before);
      if (answers && !force)
        throw new IOException(
            "the other cluster answers, so both would take writes. Use ctl standby switchover, or --force to separate them");
      ClusterRole role = node.role(own);
      if (role.isPartial() && !force)
        throw new IOException(
            (role.phase() == Phase.COPYING
                ? "the first copy is incomplete"
                : "a large commit, or a restore or full copy of the primary, is applied only in part")
                + ". Try again, or accept that with --force");
      if (!force) awaitClock(own, FeedPosition.read(own).ts());
      role.replaceBy(role.primary(), node);
      if (role.isPartial()) IncompleteSpans.end(own);
      String state = role.phase() == Phase.YIELDED
          ? "it has all of its own commits"
          : role.isPartial()
              ? "its data is incomplete"
              : "it has the old primary's commits up to "
                  + Instant.ofEpochMilli(Timestamps.millis(FeedPosition.read(own).ts()));
      LOG.warn("this cluster is promoted to a primary; {}", state);
      if (answers) release(role, own);
      return state;
    }
  }

  private boolean answers(ClusterRole role) {
    try (ClusterLink other = connect(role)) {
      ClusterRole.read(other);
      return true;
    } catch (IOException failure) {
      LOG.info("the other cluster does not tell its role: {}", failure.getMessage());
      return PeerCluster.hasAnswered(failure);
    }
  }

  private void release(ClusterRole role, ClusterLink own) {
    try (ClusterLink other = connect(role)) {
      FeedLeases.drop(other, BackupMarks.clusterId(own));
    } catch (IOException failure) {
      LOG.warn("the lease at the old primary is left to lapse: {}", failure.getMessage());
    }
  }

  /** TiKV's transactions keep the primary's timestamps, and a reader sees them only once this cluster's are greater. */
  static void awaitClock(ClusterLink own, long ts) throws IOException {
    for (OrderedKeySpace space : KeySpaces.ORDERED) {
      if (!space.keepsVersions() || !own.hasRows(space)) continue;
      for (long aheadMillis; (aheadMillis = Timestamps.millis(ts) - Timestamps.millis(own.now())) >= 0;) {
        if (aheadMillis > CLOCK_WAIT_MILLIS_MAX)
          throw new IOException(
              "the primary's clock is " + aheadMillis + " ms ahead, so readers would miss " + space.title());
        own.runtime().pause(aheadMillis + 1);
      }
    }
  }
}
