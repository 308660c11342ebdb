package io.vertikv.resp.change;

import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Errors;
import io.vertikv.resp.session.ReplyPromise;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.operation.RegionVisit;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A session command that asks regions, one after the other in the order of their keys. Where one ends is what it says itself, so a split meanwhile
 * neither hides a region nor shows it twice. The first refusal is the command's reply. On the session's loop.
 */
final class RegionTour {
  private static final RespReply NOT_YET = RespReply.error("ERR that time is in the future");
  private static final RespReply TOO_OLD = RespReply.error(
      "TOOOLD That data is not kept: no lease has covered it continuously (a node drops a lease that "
          + "exceeds disk.lease-max), or a flush, SWAPDB or FUNCTION has ended the snapshot. Start over.");
  private static final byte[] FIRST = new byte[0];

  private final Session session;
  private final ReplyPromise answer;

  private RegionTour(Session session) {
    this.session = session;
    answer = session.later();
  }

  /** Behind all that the connection has sent before. Returns what the session command is to return. */
  static RespReply begin(Session session, Consumer<RegionTour> first) {
    RegionTour tour = new RegionTour(session);
    session.whenAnswered(() -> first.accept(tour));
    return SessionCommand.LATER;
  }

  Session session() { return session; }

  void reply(RespReply reply) { answer.reply(reply); }

  /** A fresh timestamp: whatever anybody was told is committed has a smaller one. */
  void now(LongConsumer then) {
    at(0, then);
  }

  /** Goes on unless the timestamp lies ahead: a region that was read there would give out greater ones. */
  void at(long ts, LongConsumer then) {
    OpenTransaction reading = session.frontLoop().begin();
    reading.readAsOf(ts, told -> {
      if (told == 0) {
        reply(NOT_YET);
        return;
      }
      reading.rollBack();
      then.accept(told);
    });
  }

  void first(RegionTask task) { one(FIRST, 0, task, (reply, end) -> reply(reply)); }

  /** @param each hears a region's reply, and its range */
  void all(LongSupplier asOf, RegionTask task, BiConsumer<RespReply, KeyRange> each, Runnable then) {
    from(FIRST, asOf, task, each, then);
  }

  private void from(byte[] start, LongSupplier asOf, RegionTask task, BiConsumer<RespReply, KeyRange> each,
      Runnable then) {
    one(start, asOf.getAsLong(), task, (reply, end) -> {
      each.accept(reply, new KeyRange(start, end));
      if (end.length == 0) then.run();
      // Not within this call: there may be thousands.
      else
        session.loop().execute(() -> from(end, asOf, task, each, then));
    });
  }

  /** @param then hears the reply, and where the region ends */
  void one(byte[] key, long asOf, RegionTask task, BiConsumer<RespReply, byte[]> then) {
    session.frontLoop().submit(new RegionVisit(key, asOf, task, null, new RegionVisit.Listener() {
      @Override
      public void answered(RespReply reply, byte[] end) {
        if (reply instanceof RespReply.Failure) reply(reply);
        else then.accept(reply, end);
      }

      @Override
      public void failed(RegionFailure failure) {
        reply(failure instanceof RegionFailure.TooOld ? TOO_OLD : RespReply.error(Errors.text(failure)));
      }
    }));
  }
}
