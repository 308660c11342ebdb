package io.vertikv.search.store;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchView;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.txn.ExpiryTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An index between its opening and its first failure: it brings the documents up to a snapshot of the engine. For the index's worker; all
 * methods block.
 *
 * <pre>
 * a commit's record: version u8 = 1 | the last list that it covers u64 | when it last left out expired fields u64 | the ranges that are not built
 * </pre>
 */
final class OpenIndex implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OpenIndex.class);
  private static final int VERSION = 1;
  /** A round remembers so many keys, so that one that is written often is read once. */
  private static final int SEEN_KEYS_MAX = 1 << 14;

  private final IndexedKeys keys;
  private final LocalStore store;
  private final DocumentMemory memory;
  private final EngineFlushes flushes;
  private final ChangeLists lists;
  private final SearchIndex index;
  private final PendingBuild build;
  private final Set<Bytes> seen = new HashSet<>();
  /** The ranges between the store's replicas whose documents are deleted. */
  private final RangeSet cleared = new RangeSet(List.of());
  private volatile boolean closed;
  private boolean changed;
  /** Covers all rows that the index has read. */
  private long flushMark;
  private long committedUpTo = -1;
  /** The latest time by which expired fields were left out of documents; 0: none were. */
  private long expiredMillis;

  /** Takes the index over. */
  OpenIndex(IndexedKeys keys, LocalIndex.Environment environment, ChangeLists lists, SearchIndex index) {
    this.keys = keys;
    store = environment.store();
    memory = environment.documents();
    flushes = environment.flushes();
    flushMark = flushes.mark();
    this.lists = lists;
    this.index = index;
    if (index.committedRecord() == null) {
      lists.resumeAfter(lists.writtenUpTo());
      build = new PendingBuild(keys, keys.ranges());
      return;
    }
    ByteReader in = new ByteReader(index.committedRecord());
    in.expectVersion(VERSION, "commit of an index");
    committedUpTo = in.u64();
    expiredMillis = in.u64();
    lists.resumeAfter(committedUpTo);
    build = new PendingBuild(keys, KeyRange.readList(in));
  }

  PendingBuild build() { return build; }

  /** See {@link ChangeLists#read}. @param goesOn is told how many keys each list had */
  boolean follow(EngineSnapshot snapshot, long writtenUpTo, IntPredicate goesOn) {
    seen.clear();
    return lists.read(snapshot, writtenUpTo, changes -> {
      noteChange();
      for (KeyRange range : changes.ranges()) keys.ranges().forEach(own -> distrust(own.intersect(range)));
      if (seen.size() > SEEN_KEYS_MAX) seen.clear();
      for (byte[] header : changes.headers()) if (seen.add(Bytes.of(header))) update(header, snapshot, 0);
      return goesOn.test(changes.headers().size());
    });
  }

  private void noteChange() {
    changed = true;
    flushMark = flushes.mark();
  }

  private void distrust(KeyRange range) {
    if (range.isEmpty()) return;
    index.delete(range);
    build.add(range);
    cleared.remove(range);
    noteChange();
  }

  /** Indexes the beginning of a pending range. */
  void buildSlice(KeyRange range, EngineSnapshot snapshot) {
    noteChange();
    List<byte[]> headers;
    try {
      headers = build.takeSlice(range, snapshot);
    } catch (EngineFailure failure) {
      narrowDown(range, failure);
      return;
    }
    for (byte[] header : headers) update(header, snapshot, 0);
  }

  /** A scan does not say where it has failed, so the first replica of the range is scanned alone. */
  private void narrowDown(KeyRange range, EngineFailure failure) {
    LOG.warn("index {} cannot read the rows in {}, and tries again later: {}", keys.spec().name(), range,
        failure.toString());
    KeyRange first = store.replicas().overlapping(range).stream().map(replica -> replica.region().range())
        .min(Comparator.comparing(KeyRange::start, Arrays::compareUnsigned)).orElse(range).intersect(range);
    if (first.equals(range)) {
      build.postpone(range);
      store.reportDamage(range.start(), failure);
    } else if (first.contains(range.start())) {
      build.prefer(first);
    } else {
      build.postpone(new KeyRange(range.start(), first.start()));
    }
  }

  /** Before this time, the documents may lack fields that have not expired. */
  long validFromMillis() {
    return expiredMillis - ExpiryTime.FALL_MILLIS_MIN;
  }

  /** Builds the index again if the clock was set back, since the rows still have the fields that only seemed expired. */
  void restoreFields(long nowMillis) {
    if (nowMillis >= validFromMillis()) return;
    LOG.warn("index {} is built again, because the time has fallen since it left out expired fields",
        keys.spec().name());
    keys.ranges().forEach(this::distrust);
    expiredMillis = 0;
  }

  /** Returns a view in which no document rests on an expired field. @param nowMillis 0: nothing has expired */
  SearchView view(EngineSnapshot snapshot, long nowMillis) {
    SearchView view = index.view();
    if (view.fieldDeadlineMillis() >= nowMillis) return view;
    expiredMillis = Math.max(expiredMillis, nowMillis);
    try (view) {
      view.withExpiredFields(nowMillis, key -> update(key.header(), snapshot, nowMillis));
    }
    return index.view();
  }

  private void update(byte[] header, EngineSnapshot snapshot, long expiryMillis) {
    noteChange();
    try (DocumentMemory.Claim claim = memory.new Claim()) {
      index.update(RedisKeys.keyOf(header), new SnapshotRows(snapshot, expiryMillis, null, claim::keep));
    } catch (EngineFailure | MalformedBytes failure) {
      LOG.warn("index {} cannot read a key, and tries again later: {}", keys.spec().name(), failure.toString());
      KeyRange ofKey = new KeyRange(header, RedisKeys.after(header));
      index.delete(ofKey);
      build.postpone(ofKey);
      if (failure instanceof EngineFailure damage) store.reportDamage(header, damage);
    }
  }

  /** Deletes the documents of replicas that have left the store. No query sees them, so this only frees the disk. */
  void clearDeparted(EngineSnapshot snapshot) {
    RangeSet gaps = new RangeSet(keys.ranges());
    store.replicas().all().forEach(replica -> gaps.remove(replica.region().range()));
    cleared.ranges().forEach(gaps::remove);
    // A replica that moves between loops or has just split off is not listed, but has its rows.
    for (KeyRange gap : gaps.ranges()) {
      if (hasRows(snapshot, gap)) continue;
      index.delete(gap);
      cleared.add(gap);
      noteChange();
    }
  }

  private static boolean hasRows(EngineSnapshot snapshot, KeyRange range) {
    try (EngineCursor rows = snapshot.scan(new FamilyRange(Family.WRITE, range))) {
      return rows.next();
    } catch (EngineFailure damage) {
      LOG.debug("the rows of a quarantined replica cannot be read", damage);
      return true;
    }
  }

  void commit() {
    long upTo = lists.doneUpTo();
    if (!changed && upTo == committedUpTo && !index.hasMergedSinceCommit()) return;
    // A power failure must not take back rows whose documents stay.
    if (store.syncsLater()) flushes.flushUpTo(flushMark);
    ByteWriter record = new ByteWriter().u8(VERSION).u64(upTo).u64(expiredMillis);
    KeyRange.writeList(build.pending().ranges(), record);
    if (upTo != committedUpTo) IndexRecords.cover(store.engine(), keys.spec().id(), upTo);
    index.commit(record.finish());
    if (upTo != committedUpTo) lists.deleteUpTo(upTo, store.engine());
    committedUpTo = upTo;
    changed = false;
  }

  /** Any thread. */
  boolean isClosed() { return closed; }

  @Override
  public void close() {
    closed = true;
    index.close();
  }
}
