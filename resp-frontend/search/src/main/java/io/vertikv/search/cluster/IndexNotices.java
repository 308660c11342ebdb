package io.vertikv.search.cluster;

import io.vertikv.resp.session.WriteDelays;
import io.vertikv.search.store.CoveredKeys;
import io.vertikv.search.store.IndexedKeys;
import io.vertikv.search.store.LocalIndex;
import io.vertikv.search.store.StoreIndexes;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreRequests;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the other nodes which catalogs this one knows, and which of its indexes are behind. Each notice has the whole state, and may be lost.
 * A node without an index sends none. For the home loop, except {@link #isBehind}.
 *
 * <pre>
 * request  kind u8 = INDEX_NOTICES | version u8 = 1 | is behind u8 | count varint | lagging index u64* | count varint | (database u16 | revision u64)*
 * answer   empty
 * </pre>
 */
final class IndexNotices implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(IndexNotices.class);
  private static final int VERSION = 1;
  /** A store that is behind repeats its notice each second. One that has died must not delay writers for longer. */
  private static final long VALID_NANOS = 2_500_000_000L;

  /** @param lagging the indexes whose writers should wait. @param isBehind an index lags or is being built */
  record Pace(boolean isBehind, List<Long> lagging) {}

  record Notice(Pace pace, SortedMap<Integer, Long> revisions) {
    byte[] encode() {
      ByteWriter out = new ByteWriter().u8(RequestKind.INDEX_NOTICES.code()).u8(VERSION).u8(pace.isBehind ? 1 : 0);
      out.varint(pace.lagging.size());
      pace.lagging.forEach(out::u64);
      out.varint(revisions.size());
      revisions.forEach((db, revision) -> out.u16(db).u64(revision));
      return out.finish();
    }

    static Notice decode(byte[] payload) {
      ByteReader in = new ByteReader(payload);
      in.u8();
      in.expectVersion(VERSION, "notice of indexes");
      Notice notice = new Notice(new Pace(in.u8() == 1, in.list(in.count(), ByteReader::u64)), new TreeMap<>());
      for (int left = in.count(); left > 0; left--) notice.revisions.put(in.u16(), in.u64());
      in.expectEnd();
      return notice;
    }
  }

  private record Heard(Pace pace, long untilNanos) {}

  private final SearchNode.Environment node;
  private final StoreIndexes indexes;
  private final KnownCatalogs catalogs;
  private final WriteDelays delays;
  /** The other stores that are behind. */
  private final Map<Long, Heard> others = new ConcurrentSkipListMap<>();
  private Pace told = new Pace(false, List.of());
  private List<IndexedKeys> delayed = List.of();

  IndexNotices(SearchNode.Environment node, StoreIndexes indexes, KnownCatalogs catalogs, WriteDelays delays) {
    this.node = node;
    this.indexes = indexes;
    this.catalogs = catalogs;
    this.delays = delays;
  }

  /** Any thread: whether queries would have to wait if the other store led more regions. */
  boolean isBehind(long store) {
    return others.containsKey(store);
  }

  /** A store without leaders answers no query, so its backlog delays no writer. */
  private Pace pace() {
    List<LocalIndex> all = indexes.all();
    return new Pace(all.stream().anyMatch(index -> index.lags() || index.builds()), all.stream()
        .filter(index -> index.lags() && node.store().leads().getAsBoolean()).map(index -> index.keys().spec().id())
        .toList());
  }

  void everySecond() {
    long nowNanos = node.home().nanoTime();
    others.values().removeIf(heard -> nowNanos - heard.untilNanos > 0);
    if (told.isBehind) tellAll();
    paceChanged();
  }

  void paceChanged() {
    if (!pace().equals(told)) tellAll();
    delayWriters();
  }

  void tellAll() {
    told = pace();
    tell(node.others().get());
  }

  void connected(long store) { if (!catalogs.revisions().isEmpty()) tell(List.of(store)); }

  private void tell(List<Long> stores) {
    if (stores.isEmpty()) return;
    StoreRequests.within(VALID_NANOS, node.home(), node.transports().apply(node.home())).askAll(stores,
        new Notice(told, catalogs.revisions()).encode(), StoreRequests.AS_BYTES, (_, _) -> {},
        (store, failure) -> LOG.debug("store {} may lack a notice of indexes: {}", store, failure));
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    Notice notice;
    try {
      notice = Notice.decode(payload);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a notice of indexes that cannot be decoded: {}", fromStore, malformed.getMessage());
      return;
    }
    if (notice.pace.isBehind) others.put(fromStore, new Heard(notice.pace, node.home().nanoTime() + VALID_NANOS));
    else others.remove(fromStore);
    // Revisions have no order, so either side may be the old one.
    notice.revisions.forEach((db, revision) -> {
      if (catalogs.of(db).catalog().revision() != revision) catalogs.refresh(db, _ -> {});
    });
    delayWriters();
    answer.accept(new byte[0]);
    node.transports().apply(node.home()).flush();
  }

  private void delayWriters() {
    List<IndexedKeys> now = Stream.concat(Stream.of(told), others.values().stream().map(Heard::pace))
        .flatMap(pace -> pace.lagging.stream()).distinct().map(catalogs::find).filter(Objects::nonNull).toList();
    if (now.equals(delayed)) return;
    delayed = now;
    delays.set(this, now.isEmpty() ? null : new CoveredKeys(now)::isHeader);
  }
}
