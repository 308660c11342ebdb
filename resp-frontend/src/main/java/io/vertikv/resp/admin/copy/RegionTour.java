package io.vertikv.resp.admin.copy;

import io.vertikv.resp.change.RegionTask;
import io.vertikv.resp.command.Errors;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.operation.RegionWalk;
import io.vertikv.resp.session.operation.TaskRun;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** A session command that runs {@link RegionTask}s on regions. The first refusal is the command's reply. On the session's loop. */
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
    reading.readAsOf(HistoryScope.NONE, ts, told -> {
      if (told == 0) {
        reply(NOT_YET);
        return;
      }
      reading.rollBack();
      then.accept(told);
    });
  }

  void first(RegionTask task) { one(FIRST, 0, task); }

  /** The reply of the key's region is the command's reply. */
  void one(byte[] key, long asOf, RegionTask task) {
    new TaskWalk(() -> asOf, task, visit -> {
      reply(visit.reply());
      return null;
    }).walkFrom(key);
  }

  /** @param each receives a region's reply and its range */
  void all(LongSupplier asOf, RegionTask task, BiConsumer<RespReply, KeyRange> each, Runnable then) {
    new TaskWalk(asOf, task, visit -> {
      each.accept(visit.reply(), new KeyRange(visit.from(), visit.end()));
      if (visit.end().length > 0) return visit.end();
      then.run();
      return null;
    }).walkFrom(FIRST);
  }

  private final class TaskWalk extends RegionWalk<TaskRun> {
    private final LongSupplier asOf;
    private final RegionTask task;
    private final Function<TaskRun, byte[]> next;

    TaskWalk(LongSupplier asOf, RegionTask task, Function<TaskRun, byte[]> next) {
      super(RegionTour.this.session, false);
      this.asOf = asOf;
      this.task = task;
      this.next = next;
    }

    @Override
    protected TaskRun question(byte[] from) { return new TaskRun(from, asOf.getAsLong(), task); }

    @Override
    protected byte[] take(TaskRun visit) {
      if (!(visit.reply() instanceof RespReply.Failure)) return next.apply(visit);
      reply(visit.reply());
      return null;
    }

    /** In a task of its own, because there may be thousands of regions. */
    @Override
    protected void moveTo(byte[] key) { session.loop().execute(() -> walkFrom(key)); }

    @Override
    protected void fail(RegionFailure failure) {
      reply(failure instanceof RegionFailure.TooOld ? TOO_OLD : RespReply.error(Errors.text(failure)));
    }
  }
}
