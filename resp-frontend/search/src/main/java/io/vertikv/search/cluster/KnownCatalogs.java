package io.vertikv.search.cluster;

import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.shared.RecordAccess;
import io.vertikv.search.store.IndexedKeys;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionGateway;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;

/**
 * The node's copy of the catalogs. It may be old at any time: each query validates it, and notices only let builds begin early. For the home
 * loop, except where a method says otherwise.
 */
final class KnownCatalogs {
  /** The keys of each index, by its id. Immutable. */
  record Copy(IndexCatalog catalog, Map<Long, IndexedKeys> keys) {
    static Copy of(int db, IndexCatalog catalog) {
      return new Copy(catalog, catalog.indexes().values().stream()
          .collect(Collectors.toUnmodifiableMap(IndexSpec::id, spec -> new IndexedKeys(db, spec))));
    }
  }

  private static final Copy EMPTY = Copy.of(0, IndexCatalog.EMPTY);

  private final Loop home;
  private final RecordAccess access;
  private final ObjIntConsumer<IndexCatalog> adopt;
  /** By stored database. */
  private final Map<Integer, Copy> copies = new ConcurrentSkipListMap<>();
  /** For each database that is being read: who waits for the next reading. Queries and stores bound their number. */
  private final Map<Integer, List<Consumer<CommandError>>> reading = new HashMap<>();
  private final Set<Integer> doubted = new TreeSet<>();

  /** @param adopt gets each catalog that was read, with its database; those of one database in the order of time */
  KnownCatalogs(Loop home, RegionGateway regions, ObjIntConsumer<IndexCatalog> adopt) {
    this.home = home;
    this.adopt = adopt;
    access = new RecordAccess(home, regions);
  }

  /** Any thread. */
  Copy of(int db) { return copies.getOrDefault(db, EMPTY); }

  /** The revisions of the databases that have had an index since the start. */
  SortedMap<Integer, Long> revisions() {
    SortedMap<Integer, Long> revisions = new TreeMap<>();
    copies.forEach((db, copy) -> revisions.put(db, copy.catalog.revision()));
    return revisions;
  }

  /** Null: no known catalog has it. */
  IndexedKeys find(long id) {
    return copies.values().stream().map(copy -> copy.keys.get(id)).filter(Objects::nonNull).findFirst().orElse(null);
  }

  /** The catalog is read within a second, and again until that succeeds. */
  void doubt(int db) { doubted.add(db); }

  void everySecond() {
    for (int db : List.copyOf(doubted)) if (!reading.containsKey(db)) refresh(db, _ -> {});
  }

  /** Any thread. @param then runs on the home loop after a reading that began after this call; null: it has succeeded */
  void refresh(int db, Consumer<CommandError> then) {
    home.execute(() -> {
      if (reading.containsKey(db)) reading.get(db).add(then);
      else read(db, List.of(then));
    });
  }

  private void read(int db, List<Consumer<CommandError>> served) {
    reading.put(db, new ArrayList<>());
    doubted.remove(db);
    Copy known = of(db);
    access.run(List.of(RedisKeys.catalog(db)), false, tx -> {
      byte[] row = tx.get(RedisKeys.catalog(db));
      return IndexCatalog.revisionOf(row) == known.catalog.revision() ? known : Copy.of(db, IndexCatalog.decode(row));
    }, outcome -> {
      Copy copy = outcome.content();
      if (copy == null) doubted.add(db);
      else if (copy != known) copies.put(db, copy);
      if (copy != null) adopt.accept(copy.catalog, db);
      List<Consumer<CommandError>> later = reading.remove(db);
      if (!later.isEmpty()) read(db, later);
      served.forEach(each -> each.accept(outcome.failure()));
    });
  }
}
