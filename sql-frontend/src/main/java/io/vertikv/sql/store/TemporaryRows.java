package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.sql.memory.TemporaryMemory;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The keys of one session's temporary tables and indexes, in the heap. Writes apply at once, and an undo log takes them back. A replaced
 * value stays counted until the commit, so that a rollback needs no memory. Only for the connection's thread.
 */
public final class TemporaryRows {
  /** The heap that an entry takes beside its bytes: a node of the tree, two arrays, and a record of the undo log. */
  private static final int ENTRY_BYTES = 112;
  private static final int PAGE_ENTRIES_MAX = 128;
  private static final int PAGE_BYTES = 256 << 10;

  /** The entries of one table or index. */
  private static final class Entries {
    private final NavigableMap<byte[], byte[]> values = new TreeMap<>(Arrays::compareUnsigned);
    private long bytes;

    /** Returns the replaced value, or null. @param value null deletes the key */
    byte[] set(byte[] key, byte[] value) {
      byte[] old = value == null ? values.remove(key) : values.put(key, value);
      bytes += size(key, value) - size(key, old);
      return old;
    }
  }

  /** @param value what the key held before a write; null if it was absent */
  private record Undo(Entries entries, byte[] key, byte[] value) {}

  private final TemporaryMemory memory;
  private final Map<Long, Entries> byId = new HashMap<>();
  private List<Undo> log = new ArrayList<>();

  public TemporaryRows(TemporaryMemory memory) { this.memory = memory; }

  private static long size(byte[] key, byte[] value) {
    return value == null ? 0 : (long) ENTRY_BYTES + key.length + value.length;
  }

  /** Null if the key is absent. */
  Buffer get(Buffer key) {
    Entries entries = byId.get(SqlKeys.idOf(key));
    byte[] value = entries == null ? null : entries.values.get(key.getBytes());
    return value == null ? null : Buffer.buffer(value);
  }

  /** @param value null deletes the key, which works at the limit of memory too */
  void put(Buffer key, Buffer value) {
    if (value != null) memory.hold((long) ENTRY_BYTES + key.length() + value.length());
    Entries entries = byId.computeIfAbsent(SqlKeys.idOf(key), _ -> new Entries());
    byte[] place = key.getBytes();
    log.add(new Undo(entries, place, entries.set(place, value == null ? null : value.getBytes())));
  }

  private NavigableMap<byte[], byte[]> within(RawRange range) {
    Entries entries = byId.get(SqlKeys.idOf(range.from()));
    return entries == null || SqlKeys.ORDER.compare(range.from(), range.to()) >= 0
        ? Collections.emptyNavigableMap()
        : entries.values.subMap(range.from().getBytes(), true, range.to().getBytes(), false);
  }

  long count(RawRange range) { return within(range).size(); }

  Scan.Page page(Scan scan) {
    RawRange range = scan.range();
    Iterator<Map.Entry<byte[], byte[]>> rest = (scan.isBackwards() ? within(range).descendingMap() : within(range))
        .entrySet().iterator();
    List<KeyValue> page = new ArrayList<>();
    for (long bytes = 0; rest.hasNext() && page.size() < PAGE_ENTRIES_MAX && bytes < PAGE_BYTES;) {
      Map.Entry<byte[], byte[]> entry = rest.next();
      page.add(new KeyValue(Buffer.buffer(entry.getKey()), Buffer.buffer(entry.getValue())));
      bytes += size(entry.getKey(), entry.getValue());
    }
    if (!rest.hasNext()) return new Scan.Page(page, null);
    return new Scan.Page(page, scan.isBackwards()
        ? Scan.of(new RawRange(range.from(), page.getLast().key())).backwards()
        : Scan.of(new RawRange(Buffer.buffer(rest.next().getKey()), range.to())));
  }

  /** A state for {@link #returnTo}. It is 0 while the transaction has not written. */
  public int mark() {
    return log.size();
  }

  public void returnTo(int mark) {
    while (log.size() > mark) {
      Undo undo = log.removeLast();
      memory.release(size(undo.key, undo.entries.set(undo.key, undo.value)));
    }
  }

  /** Makes the writes final, and frees the entries of all tables and indexes but those with the kept ids. */
  public void endTransaction(Set<Long> keptIds) {
    long freed = 0;
    for (Undo undo : log) freed += size(undo.key, undo.value);
    // A cleared list would keep its array.
    log = new ArrayList<>();
    for (Map.Entry<Long, Entries> each : byId.entrySet())
      if (!keptIds.contains(each.getKey())) freed += each.getValue().bytes;
    byId.keySet().retainAll(keptIds);
    memory.release(freed);
  }
}
