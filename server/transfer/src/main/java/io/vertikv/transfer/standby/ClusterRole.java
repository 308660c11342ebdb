package io.vertikv.transfer.standby;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.RestoreMark;
import io.vertikv.txn.fence.WriteFence;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Whether a cluster is a primary or a standby, and of which other cluster. It is stored as JSON in the {@link WriteFence}.
 * Immutable; a field that this version does not know is kept.
 */
final class ClusterRole {
  enum Phase {
    /** Clients write. */
    PRIMARY,
    /** The data is being replaced by a snapshot of the primary. */
    COPYING,
    FOLLOWING,
    /** A standby that asks its primary to yield. It alone decides the switchover, by leaving this phase. */
    SWITCHING,
    /** A primary that has stopped its writes, and waits for that decision. */
    YIELDED
  }

  /** Marks a connection as the node's own, and is never the token of a fence. */
  private static final long NO_WRITER = -1;

  private final String text;
  private final JsonObject fields;

  private ClusterRole(String text) {
    this.text = text;
    fields = text.isEmpty() ? new JsonObject() : new JsonObject(text);
  }

  static ClusterRole of(SharedSettings settings) {
    return new ClusterRole(new String(WriteFence.of(settings).record().array(), StandardCharsets.UTF_8));
  }

  static ClusterRole read(ClusterLink cluster) throws IOException { return of(CopyState.settings(cluster)); }

  /** @throws Refusal CHECKPOINT, if the stored role is no longer this one */
  ClusterRole replaceBy(ClusterRole next, StandbyNode node) throws IOException {
    return replaceBy(next, node, StandbyNode.PATIENCE);
  }

  ClusterRole replaceBy(ClusterRole next, StandbyNode node, Duration patience) throws IOException {
    try (ClusterLink own = new ClusterLink(node.writingAs(NO_WRITER), patience)) {
      own.call("STANDBY", "SET", text, next.writer(), next.text);
      node.role(own);
    }
    return next;
  }

  Phase phase() { return Phase.valueOf(fields.getString("phase", Phase.PRIMARY.name())); }

  /** The token that writes must carry. */
  long writer() { return fields.getLong("writer", WriteFence.CLIENTS); }

  /** The store whose node applies the commits. */
  long owner() { return fields.getLong("owner", 0L); }

  /** True while the data is no state that the primary ever had. */
  boolean isPartial() {
    return fields.getBoolean("partial", false);
  }

  /** True at a primary that refuses its clients until a restore has finished. */
  boolean isRestoring() {
    return RestoreMark.isIn(text);
  }

  /** The id of the other cluster. A primary keeps it, and the addresses, from its time as a standby. */
  String peer() {
    return fields.getString("peer", "");
  }

  /** Of the other cluster, as the operator has given them, with commas. */
  String addresses() {
    return fields.getString("addresses", "");
  }

  /** Those that the other cluster has named itself. */
  String learnedAddresses() {
    return fields.getString("learned", "");
  }

  /** Where the other cluster reaches this one; empty: at the advertised addresses. */
  String ownAddresses() {
    return fields.getString("own", "");
  }

  /** The ancestry names the cluster that this one follows, and the clusters that that one follows. A primary has none. */
  Ancestry ancestry() {
    if (phase() == Phase.PRIMARY) return Ancestry.NONE;
    return Ancestry.parse(fields.getString("ancestry", "")).then(Ancestry.parse(peer()));
  }

  boolean tls() { return fields.getBoolean("tls", false); }

  /** The id of the last switchover; 0: none, or a promotion came after it. */
  long switchover() {
    return fields.getLong("switchover", 0L);
  }

  /** This cluster's position at which it took over, with exactly the data of the other one; timestamp 0: it has not. */
  TimelinePosition handover() {
    return new TimelinePosition(fields.getLong("handover", 0L),
        fields.getString("handoverTimeline", TimelinePosition.UNKNOWN));
  }

  /** Why the last switchover was cancelled; empty: it was not. */
  String cancelled() {
    return fields.getString("cancelled", "");
  }

  private ClusterRole with(String name, Object value) {
    return new ClusterRole(fields.copy().put(name, value).encode());
  }

  private ClusterRole in(Phase phase) { return with("phase", phase.name()); }

  private static long newToken(StandbyNode node) { return node.runtime().random().nextLong(1, Long.MAX_VALUE); }

  /** The phase must be the first field; see {@link IncompleteCopy}. */
  static ClusterRole copying(StandbyNode node) {
    return new ClusterRole("").in(Phase.COPYING).partial(true).ownedBy(node);
  }

  /** @param standby the role of the cluster that asks */
  static ClusterRole yielded(StandbyNode node, ClusterRole standby) {
    return new ClusterRole("").in(Phase.YIELDED).with("switchover", standby.switchover())
        .with("own", standby.addresses()).ownedBy(node);
  }

  /** The writes of the earlier owner fail from here on. */
  ClusterRole ownedBy(StandbyNode node) {
    return with("owner", node.store()).with("writer", newToken(node));
  }

  ClusterRole withPeer(String id, String addresses, boolean tls) {
    return with("peer", id).with("addresses", addresses).with("tls", tls);
  }

  ClusterRole withAncestry(Ancestry ancestry) throws IOException { return with("ancestry", ancestry.bounded().text()); }

  ClusterRole learned(String addresses) { return with("learned", addresses); }

  /** The count of gaps shows a backup that the data was partial between two of its looks. */
  ClusterRole partial(boolean is) {
    return (is ? with("gaps", fields.getLong("gaps", 0L) + 1) : this).with("partial", is);
  }

  /** A primary whose Redis keys are replaced by those of a master. See {@link IncompleteCopy} for the order of the fields. */
  ClusterRole inFullSync(boolean is) {
    JsonObject next = is ? JsonObject.of("fullSync", true) : new JsonObject();
    fields.fieldNames().stream().filter(name -> !name.equals("fullSync"))
        .forEach(name -> next.put(name, fields.getValue(name)));
    return new ClusterRole(next.encode()).partial(is);
  }

  ClusterRole syncedAt(long ts) { return with(CopyState.SYNCED_AT, ts); }

  /** A standby that repeats its primary's restore or full sync, which has ended at this timestamp of the primary. */
  ClusterRole partialUntil(long ts) {
    return partial(true).with("wholeFrom", ts);
  }

  /** The position before which the data is partial; see {@link #partialUntil}. */
  long wholeFromTs() {
    return isPartial() ? fields.getLong("wholeFrom", 0L) : 0;
  }

  ClusterRole following() { return in(Phase.FOLLOWING).partial(false); }

  ClusterRole switching(StandbyNode node, String ownAddresses) {
    return in(Phase.SWITCHING).with("switchover", newToken(node)).with("own", ownAddresses).with("cancelled", "");
  }

  ClusterRole cancelling(String why) { return in(Phase.FOLLOWING).with("cancelled", why); }

  ClusterRole handedOver(TimelinePosition at) {
    return primary().with("switchover", switchover()).with("handover", at.ts()).with("handoverTimeline", at.timeline());
  }

  ClusterRole primary() {
    return in(Phase.PRIMARY).partial(false).with("writer", WriteFence.CLIENTS).with("switchover", 0);
  }
}
