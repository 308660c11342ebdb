package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.BufferedTx.Reminder;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Tx;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * What a transaction is going to write in one region.
 *
 * <pre>
 * unique id u64 | count varint | (key sized | there u8 | [value sized])* | count varint | (key sized | old due ms u64 | new due ms u64)*
 *     | count varint | (counter varint | delta i64)*
 * </pre>
 *
 * @param uniqueId  the greatest that the transaction gave out; 0: none
 * @param clearance comes first; written by {@link TransactionRecord}, which says whether there is any
 * @param requests  that the region remembers as done; written in the same way
 */
public record Effects(List<Write> writes, List<Reminder> reminders, List<Count> counts, long uniqueId,
    RegionWideChange clearance, List<Participant.Request> requests) {
  public static final Effects NONE = new Effects(List.of(), List.of(), List.of(), 0);

  /** @param value null: deleted */
  public record Write(byte[] key, byte[] value) {}

  public record Count(int counter, long delta) {}

  /** Of a transaction that clears nothing. */
  public Effects(List<Write> writes, List<Reminder> reminders, List<Count> counts, long uniqueId) {
    this(writes, reminders, counts, uniqueId, RegionWideChange.NONE);
  }

  /** Of a transaction that has run only operations of its own node. */
  public Effects(List<Write> writes, List<Reminder> reminders, List<Count> counts, long uniqueId,
      RegionWideChange clearance) {
    this(writes, reminders, counts, uniqueId, clearance, List.of());
  }

  Effects after(RegionWideChange first) {
    return new Effects(writes, reminders, counts, uniqueId, first, requests);
  }

  Effects counting(List<Count> instead) {
    return new Effects(writes, reminders, instead, uniqueId, clearance, requests);
  }

  public Effects answering(List<Participant.Request> done) {
    return new Effects(writes, reminders, counts, uniqueId, clearance, done);
  }

  /** @param other on other units; it clears nothing and answers no request */
  Effects and(Effects other) {
    return new Effects(joined(writes, other.writes), joined(reminders, other.reminders), joined(counts, other.counts),
        Math.max(uniqueId, other.uniqueId), clearance, requests);
  }

  static <T> List<T> joined(List<T> first, List<T> second) {
    if (first.isEmpty()) return second;
    List<T> both = new ArrayList<>(first);
    both.addAll(second);
    return both;
  }

  long valueBytes() {
    long bytes = 0;
    for (Write write : writes) if (write.value() != null) bytes += write.value().length;
    return bytes;
  }

  int largestValueBytes() {
    int largest = 0;
    for (Write write : writes) if (write.value() != null) largest = Math.max(largest, write.value().length);
    return largest;
  }

  /** About what they take in an entry. */
  long bytes() {
    long bytes = valueBytes();
    for (Write write : writes) bytes += write.key().length;
    for (Reminder reminder : reminders) bytes += reminder.key().length;
    return bytes;
  }

  boolean isNone() { return writes.isEmpty() && reminders.isEmpty() && counts.isEmpty(); }

  /**
   * The transaction's writes, and before them a put and a delete of each unit that {@linkplain BufferedTx#cameAndWent came and went}. From the delete alone,
   * a watcher could not tell that a key had come, if it was absent, expired or flushed. Ordered units cannot be watched.
   */
  public static List<Write> writesOf(BufferedTx tx, KeyUnits units) {
    List<OverlayCursor.Entry> rows = tx.written();
    List<Write> writes = new ArrayList<>(rows.size());
    for (byte[] key : tx.cameAndWent()) {
      if (units.ordered().contains(key) || !Arrays.equals(key, units.startOf(key))) continue;
      // No read can come between the two, so any value will do.
      writes.add(new Write(key, new byte[1]));
      writes.add(new Write(key, null));
    }
    for (OverlayCursor.Entry row : rows) writes.add(new Write(row.key(), row.value()));
    return writes;
  }

  void applyTo(Tx tx, Participant region) {
    clearance.applyTo(tx);
    for (Write write : writes) {
      if (write.value() == null) tx.delete(write.key());
      else tx.put(write.key(), write.value());
      if (write.value() == null) continue;
      tx.execution().tally().used(write.key());
      tx.execution().tally().usage().modified(write.key());
    }
    for (Reminder reminder : reminders) tx.remind(reminder.key(), reminder.oldDueMillis(), reminder.newDueMillis());
    for (Count count : counts) tx.count(count.counter(), count.delta());
    for (Participant.Request request : requests) LeaderDuties.of(tx).remember(request);
    if (uniqueId != 0) region.raiseUniqueId(uniqueId);
  }

  void writeTo(ByteWriter out) {
    out.u64(uniqueId).varint(writes.size());
    for (Write write : writes) {
      out.sized(write.key()).u8(write.value() == null ? 0 : 1);
      if (write.value() != null) out.sized(write.value());
    }
    ActionCodec.list(reminders, out,
        (each, to) -> to.sized(each.key()).u64(each.oldDueMillis()).u64(each.newDueMillis()));
    ActionCodec.list(counts, out, (each, to) -> to.varint(each.counter()).u64(each.delta()));
  }

  /** Reads encoded effects as far as their writes, and copies no value. */
  static void forEachValue(ByteReader in, BiConsumer<byte[], Span> each) {
    in.u64();
    for (int left = in.count(); left > 0; left--) {
      byte[] key = in.sized();
      if (in.u8() != 0) each.accept(key, in.sized(new Span()));
    }
  }

  static Effects readFrom(ByteReader in) {
    long uniqueId = in.u64();
    List<Write> writes = ActionCodec.list(in, from -> new Write(from.sized(), from.u8() == 0 ? null : from.sized()));
    List<Reminder> reminders = ActionCodec.list(in, from -> new Reminder(from.sized(), from.u64(), from.u64()));
    List<Count> counts = ActionCodec.list(in, from -> new Count((int) from.varint(), from.u64()));
    return new Effects(writes, reminders, counts, uniqueId);
  }
}
