package io.vertikv.tikv.percolator;

import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.NodeFields;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import java.util.function.ToLongFunction;

/**
 * The timestamps in requests. A one-phase or async commit gets a timestamp above all reads of its region, so one read in the future
 * would hide other clients' commits. The client's node therefore marks such a read, and the leader does not note it. A write that
 * would itself commit in the future is marked too, and refused.
 */
public final class ClientTimestamps {
  /** A field that only nodes know. */
  private static final int IN_FUTURE = NodeFields.FIRST;

  private ClientTimestamps() {}

  /** An unsigned number, with {@link Long#MAX_VALUE} for all greater ones. */
  public static long capped(ProtoMessage request, int field) {
    long number = request.number(field);
    return number < 0 ? Long.MAX_VALUE : number;
  }

  /** The start timestamp of a transaction. */
  static long start(ProtoMessage request, int field) {
    return after(0, request.number(field), "start");
  }

  static long after(long earlierTs, long ts, String what) {
    if (ts <= earlierTs || ts == Long.MAX_VALUE)
      throw CallEnded.refused("the " + what + " timestamp " + Long.toUnsignedString(ts) + " is not between " + earlierTs
          + " and " + Long.MAX_VALUE);
    return ts;
  }

  /** Only behind {@link #checking} of that field. */
  public static boolean isInFuture(ProtoMessage request, int field) {
    return request.flag(IN_FUTURE) || capped(request, field) == Long.MAX_VALUE;
  }

  /** The timestamp for {@link LeaderDuties#noteRead}. */
  static long toNote(ProtoMessage request, int field) {
    return isInFuture(request, field) ? 0 : request.number(field);
  }

  static CallEnded notIssued() {
    return CallEnded
        .refused("the request has a timestamp that the cluster has not issued yet: take timestamps from PD");
  }

  static CallEnded tooOld(Tx tx, long ts) {
    return CallEnded.refused("the timestamp " + ts + " is before the GC safe point " + LeaderDuties.of(tx).safePoint()
        + ": begin a new transaction, or raise tikv.gc-life-time (with TiDB: tidb_gc_life_time)");
  }

  static void requireKept(Tx tx, long ts) { if (ts < LeaderDuties.of(tx).safePoint()) throw tooOld(tx, ts); }

  public static TikvMethod.Flow checking(int field) { return checking(field, RegionSender::send); }

  /** @param next must not throw */
  public static TikvMethod.Flow checking(int field, TikvMethod.Flow next) {
    return checking(request -> ofRead(request, field), next);
  }

  /** The greatest timestamp asks for the newest version, and so needs no check. */
  static long ofRead(ProtoMessage request, int field) {
    long ts = capped(request, field);
    return ts == Long.MAX_VALUE ? 0 : ts;
  }

  /**
   * Asks the oracle about a timestamp that is later than all that the node has had from it. The node's clock proves nothing, because it may
   * be ahead of the oracle's.
   *
   * @param latest the greatest timestamp of a request that must have been issued
   * @param next   must not throw
   */
  public static TikvMethod.Flow checking(ToLongFunction<ProtoMessage> latest, TikvMethod.Flow next) {
    return (sender, call, done) -> {
      long ts = latest.applyAsLong(call.request());
      if (ts <= sender.newestTs()) next.begin(sender, call, done);
      else sender.timestamp(done, fresh -> next.begin(sender, ts <= fresh ? call : call.plus(IN_FUTURE, 1), done));
    };
  }
}
