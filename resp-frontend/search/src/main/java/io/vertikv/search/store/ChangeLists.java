package io.vertikv.search.store;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The numbered lists of what has changed for one index. A list is written in the same engine batch as its rows, so every state of the engine
 * has exactly the lists of its rows. Several apply threads write them, and so a list may appear after one with a greater number.
 *
 * <pre>
 * version u8 = 1 | ranges that were deleted or replaced | count varint | header sized*
 * </pre>
 */
final class ChangeLists {
  private static final int VERSION = 1;
  private static final int KEYS_MAX = 256;

  /** @param ranges none of their documents can be trusted */
  record Changes(List<KeyRange> ranges, List<byte[]> headers) {
    byte[] encode() {
      ByteWriter out = new ByteWriter().u8(VERSION);
      KeyRange.writeList(ranges, out);
      out.varint(headers.size());
      headers.forEach(out::sized);
      return out.finish();
    }

    static Changes decode(byte[] list) {
      ByteReader in = new ByteReader(list);
      in.expectVersion(VERSION, "list of changed keys");
      return new Changes(KeyRange.readList(in), in.list(in.count(), ByteReader::sized));
    }
  }

  private final long id;
  private final Runnable onWritten;
  private final TreeSet<Long> unwritten = new TreeSet<>();
  private volatile long last;
  private long backlog;

  // The rest is for the index's worker.
  private long doneUpTo;
  /** Above {@link #doneUpTo}. */
  private final TreeSet<Long> alsoDone = new TreeSet<>();

  /** @param last no list of the index has had a greater number. @param onWritten runs on the writer's thread */
  ChangeLists(long id, long last, Runnable onWritten) {
    this.id = id;
    this.last = last;
    this.onWritten = onWritten;
  }

  /** Any thread. The batch must be cleared when it has been written. */
  void add(List<byte[]> headers, List<KeyRange> ranges, EngineBatch batch) {
    for (int from = 0; from == 0 || from < headers.size(); from += KEYS_MAX) {
      Changes changes = new Changes(from == 0 ? List.copyOf(ranges) : List.of(),
          headers.subList(from, Math.min(headers.size(), from + KEYS_MAX)));
      long number = begin(changes.headers.size());
      batch.put(Family.META, IndexRecords.list(id, number), changes.encode());
      batch.whenCleared(() -> written(number));
    }
  }

  private synchronized long begin(int keys) {
    long number = last + 1;
    last = number;
    unwritten.add(number);
    backlog += keys;
    return number;
  }

  private void written(long number) {
    synchronized (this) {
      unwritten.remove(number);
    }
    onWritten.run();
  }

  /** Any thread: the greatest number. It rises before the engine has that list's rows. */
  long last() { return last; }

  /** Any thread: a snapshot that is taken after this call has all lists up to the result. */
  synchronized long writtenUpTo() {
    return unwritten.isEmpty() ? last : unwritten.first() - 1;
  }

  /** Any thread: about how many keys are listed and not done. The lists of an earlier run do not count. */
  synchronized long backlog() {
    return backlog;
  }

  long doneUpTo() { return doneUpTo; }

  /** The index was opened as of this list. */
  void resumeAfter(long number) {
    doneUpTo = number;
    alsoDone.clear();
    // A new build stands in for the lists so far, which would otherwise count as backlog until the next write.
    advance(number, 0);
  }

  /**
   * Shows the lists of the snapshot that are not done.
   *
   * @param writtenUpTo as it was before the snapshot
   * @param each        returns whether to go on
   * @return true: all lists of the snapshot are done
   */
  boolean read(EngineSnapshot snapshot, long writtenUpTo, Predicate<Changes> each) {
    if (doneUpTo == last) return true;
    try (EngineCursor lists = snapshot.cursor(Family.META, IndexRecords.listsAfter(id, doneUpTo), ReadTier.DISK)) {
      while (lists.next()) {
        long number = IndexRecords.numberOf(lists.key());
        if (alsoDone.contains(number)) continue;
        Changes changes = Changes.decode(lists.value());
        boolean goesOn = each.test(changes);
        alsoDone.add(number);
        advance(Math.min(number, writtenUpTo), changes.headers.size());
        if (!goesOn) return false;
      }
    }
    advance(writtenUpTo, 0);
    return true;
  }

  private synchronized void advance(long upTo, int keys) {
    doneUpTo = Math.max(doneUpTo, upTo);
    alsoDone.headSet(doneUpTo, true).clear();
    backlog = doneUpTo == last ? 0 : Math.max(0, backlog - keys);
  }

  /** Deletes the lists that a commit of the index covers. Blocks. */
  void deleteUpTo(long number, Engine engine) {
    engine.write(new EngineBatch().deleteRange(Family.META,
        new KeyRange(IndexRecords.list(id, 0), IndexRecords.list(id, number + 1))));
  }
}
