package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.region.RegionKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeMap;

/**
 * A region's index of due times, as its apply thread writes it; {@link DueCursor} reads it.
 *
 * <p>Reminders lie by due time in partitions, and a partition by its first key in the key space. So the reminders of a range of keys lie in
 * one range too, where no other region's are, and whatever copies, replaces or destroys a region takes them along with its keys.
 *
 * <p>A region has one partition, which begins where the region does. Millions of keys may expire, and a split in which
 * their reminders moved would stop all writes for seconds. So they move before it: the region gets a partition for each child, every new reminder is
 * entered where it will belong, and those of before follow, a few with each {@link DueDivision}. The split
 * itself finds none to move, unless an older build has ordered it.
 *
 * <p>As long as some move, a reminder lies in the partition of now or in that of before, and whoever removes it has to look in
 * both. What an entry moves depends on nothing but the entries before it, so that all replicas are alike.
 */
final class DueIndex {
  private static final byte[] NOTHING = new byte[0];

  private final long region;
  private final EngineReader engine;
  private final UncomparedKeys uncompared;
  private volatile DuePartitions partitions;

  DueIndex(long region, EngineReader engine, DuePartitions partitions, UncomparedKeys uncompared) {
    this.region = region;
    this.engine = engine;
    this.partitions = partitions;
    this.uncompared = uncompared;
  }

  /** Any thread: as they are once the last entry is in the engine. */
  DuePartitions partitions() { return partitions; }

  /** Moves the key's reminder; a time of 0 is none. */
  void remind(byte[] key, long oldDueMillis, long newDueMillis, EngineBatch out) {
    Bytes name = Bytes.of(key);
    byte[] now = partitions.now().floor(name).array();
    if (oldDueMillis != 0) {
      out.delete(Family.TTL, written(now, oldDueMillis, key));
      Bytes before = partitions.before().floor(name);
      if (before != null) out.delete(Family.TTL, written(before.array(), oldDueMillis, key));
    }
    if (newDueMillis != 0) out.put(Family.TTL, written(now, newDueMillis, key), NOTHING);
  }

  /** Returns the reminder's key, and notes it for the next comparison. */
  private byte[] written(byte[] partition, long dueMillis, byte[] key) {
    byte[] reminder = RegionKeys.reminder(partition, dueMillis, key);
    uncompared.reminderWritten(reminder);
    return reminder;
  }

  /**
   * Moves reminders until they lie in partitions that begin with these keys, or so much was looked at. Goes on with an earlier move
   * first.
   *
   * @param at  the region's own start apart
   * @param out what it holds already was written before, and is not in the engine yet
   */
  void divide(NavigableSet<Bytes> at, DueDivision.Portion most, EngineBatch out) {
    if (partitions.beginAt(at)) return;
    if (partitions.before().isEmpty()) partitions = partitions.movingTo(at);
    uncompared.forget();
    partitions = move(most, out);
    out.put(Family.META, RegionKeys.partitions(region), partitions.encode());
  }

  /** The region ends where its second partition begins, and each of its children has one. */
  void split(NavigableSet<Bytes> children, EngineBatch out) {
    while (!partitions.beginAt(children)) divide(children, DueDivision.Portion.ALL, out);
    partitions = DuePartitions.whole(partitions.now().first().array());
    out.delete(Family.META, RegionKeys.partitions(region));
  }

  /** The right region's reminders stay in its partitions, until {@code ReminderGathering} has moved them. */
  void takeOver(DuePartitions right, EngineBatch out) {
    partitions = partitions.with(right);
    out.put(Family.META, RegionKeys.partitions(region), partitions.encode());
  }

  private DuePartitions move(DueDivision.Portion most, EngineBatch out) {
    KeyRange all = new KeyRange(partitions.next(), RegionKeys.partition(partitions.before().last().array()).end());
    TreeMap<byte[], byte[]> unwritten = unwritten(out, all);
    int looked = 0;
    long bytes = 0;
    for (Bytes before : partitions.before()) {
      KeyRange left = RegionKeys.partition(before.array()).intersect(all);
      if (left.isEmpty()) continue;
      try (Cursor reminders = lying(left, unwritten)) {
        while (reminders.next()) {
          byte[] reminder = reminders.key();
          bytes += reminder.length;
          if (looked == most.reminders() || looked > 0 && bytes > most.bytes()) return partitions.from(reminder);
          looked++;
          byte[] key = RegionKeys.reminded(reminder);
          Bytes now = partitions.now().floor(Bytes.of(key));
          if (now.equals(before)) continue;
          out.delete(Family.TTL, reminder);
          out.put(Family.TTL, RegionKeys.reminder(now.array(), RegionKeys.dueMillis(reminder), key), NOTHING);
        }
      }
    }
    return DuePartitions.settled(partitions.now());
  }

  private Cursor lying(KeyRange range, TreeMap<byte[], byte[]> unwritten) {
    List<OverlayCursor.Entry> entries = new ArrayList<>();
    unwritten.subMap(range.start(), range.end())
        .forEach((reminder, there) -> entries.add(new OverlayCursor.Entry(reminder, there)));
    return new OverlayCursor(entries, new Written(engine.cursor(Family.TTL, range, ReadTier.DISK)), Direction.FORWARD);
  }

  private record Written(EngineCursor cursor) implements Cursor {
    @Override
    public boolean next() { return cursor.next(); }

    @Override
    public byte[] key() { return cursor.key(); }

    @Override
    public byte[] value() { return cursor.value(); }

    @Override
    public void close() { cursor.close(); }
  }

  /** What the batch does to these reminders; null: it deletes them. */
  private static TreeMap<byte[], byte[]> unwritten(EngineBatch out, KeyRange of) {
    TreeMap<byte[], byte[]> unwritten = new TreeMap<>(Arrays::compareUnsigned);
    out.forEach(new EngineBatch.Visitor() {
      @Override
      public void put(Family family, byte[] key, byte[] value) {
        if (family == Family.TTL && of.contains(key)) unwritten.put(key, value);
      }

      @Override
      public void delete(Family family, byte[] key) {
        if (family == Family.TTL && of.contains(key)) unwritten.put(key, null);
      }

      @Override
      public void deleteOnce(Family family, byte[] key) { delete(family, key); }

      @Override
      public void deleteRange(Family family, KeyRange range) {
        if (family == Family.TTL) throw new IllegalStateException("reminders are deleted one by one");
      }
    });
    return unwritten;
  }
}
