package io.vertikv.search.lucene;

import io.vertikv.redis.type.Key;
import io.vertikv.search.document.Deadlines;
import io.vertikv.search.match.HeldDocument;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The changes of an index that Lucene has not been told of. For one thread at a time. */
final class HeldChanges {
  /** With more, testing each in each query would cost more than the refreshes that it saves. */
  private static final int DOCUMENTS_MAX = 256;
  private static final int BYTES_MAX = 2 << 20;
  /** Each view copies them. */
  private static final int AMENDMENTS_MAX = 1024;
  private static final int AMENDMENT_BYTES = 200;
  /** A document that is deleted or replaced has expired before any time. */
  static final Deadlines HIDDEN = new Deadlines(-1, Deadlines.NEVER);

  record Added(HeldDocument held, long fingerprint) {}

  /** Other deadlines for a document in the files. */
  record Amendment(Key key, Deadlines deadlines) {}

  /** The amendments of a view, by the rising numbers of their documents. */
  record Amendments(int[] numbers, Amendment[] values) {}

  private final Map<Key, Added> added = new LinkedHashMap<>();
  private final NavigableMap<Integer, Amendment> amended = new TreeMap<>();
  private long heapBytes;

  /** Null: there is none. */
  Added added(Key key) { return added.get(key); }

  Collection<Added> added() { return added.values(); }

  /** @param document null removes it */
  void put(Key key, Added document) {
    Added replaced = document == null ? added.remove(key) : added.put(key, document);
    if (replaced != null) heapBytes -= replaced.held().document().heapBytes();
    if (document != null) heapBytes += document.held().document().heapBytes();
  }

  /** Null: it is as in the files. */
  Amendment amended(int number) { return amended.get(number); }

  Collection<Amendment> amended() { return amended.values(); }

  void amend(int number, Key key, Deadlines deadlines) {
    if (amended.put(number, new Amendment(key, deadlines)) == null)
      heapBytes += AMENDMENT_BYTES + 2L * key.name().length;
  }

  boolean isFull() { return added.size() > DOCUMENTS_MAX || amended.size() > AMENDMENTS_MAX || heapBytes > BYTES_MAX; }

  long heapBytes() { return heapBytes; }

  List<HeldDocument> copyOfAdded() { return added.values().stream().map(Added::held).toList(); }

  Amendments copyOfAmended() {
    int[] numbers = new int[amended.size()];
    int count = 0;
    for (int number : amended.keySet()) numbers[count++] = number;
    return new Amendments(numbers, amended.values().toArray(Amendment[]::new));
  }

  void clear() {
    added.clear();
    amended.clear();
    heapBytes = 0;
  }
}
