package io.vertikv.proof.sim.workload;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.proof.check.search.LabelWorkload;
import io.vertikv.proof.check.search.SearchWorkload;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.SimSearch;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.sim.work.SimTraffic;
import io.vertikv.proof.sim.work.Work;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.search.command.SearchCommands;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.naive.NaiveStorage;
import io.vertikv.search.read.IndexRead;
import io.vertikv.search.store.LocalIndex;
import io.vertikv.search.store.RangeSet;
import io.vertikv.search.store.SnapshotRows;
import io.vertikv.search.store.StoreQuery;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The last checks of search. Clients see only the leaders' indexes, so here each store's indexes must answer as those that are built anew
 * from its rows. Then nothing may be left over.
 */
final class IndexAudit implements SimTraffic {
  private static final long PATIENCE_NANOS = 1_000 * SimScheduler.MILLI;
  /** The keys and their sort keys come from the index alone. */
  private static final List<List<String>> SEARCHES = Stream.of("*", "@c:{red}", "@c:{blue}").map(
      query -> List.of("FT.SEARCH", "index", query, "NOCONTENT", "WITHSORTKEYS", "SORTBY", "v", "LIMIT", "0", "10000"))
      .toList();

  private final SimCluster cluster;
  private final BooleanSupplier clientsAreDone;
  private final Set<LocalIndex> begun = new HashSet<>();
  private final Set<LocalIndex> compared = new HashSet<>();
  private String complaint = "";

  IndexAudit(SimCluster cluster, BooleanSupplier clientsAreDone) {
    this.cluster = cluster;
    this.clientsAreDone = clientsAreDone;
  }

  @Override
  public void stop() {}

  @Override
  public boolean idle() {
    complaint = "its clients are not done";
    if (!clientsAreDone.getAsBoolean()) return false;
    complaint = "";
    for (SimNode node : cluster.living()) {
      String open = node.up() ? audit(node.store()) : "is down";
      if (!open.isEmpty()) complaint += "store " + node.id() + " " + open + ". ";
    }
    return complaint.isEmpty();
  }

  /** Returns what is still open. */
  private String audit(SimStore store) {
    SimSearch search = store.front().search();
    List<LocalIndex> own = search.indexes().stream()
        .filter(index -> index.keys().isOfLabels() || SearchWorkload.isOwn(index.keys().spec().name())).toList();
    if (!own.isEmpty() && isReplaying(store)) return "has a replica that has yet to apply its log";
    for (LocalIndex index : own) if (begun.add(index)) index.submit(new Comparison(store, index));
    return compared.containsAll(own) ? search.leftOver() : "has an index that answers no query";
  }

  /** A crash takes back rows that an index's commit may have. The replica serves no query until they are applied again. */
  private boolean isReplaying(SimStore store) {
    return store.replicas().all().stream().filter(replica -> !replica.isEmpty()).anyMatch(
        replica -> cluster.living().stream().filter(SimNode::up).flatMap(node -> node.store().replicas().all().stream())
            .anyMatch(other -> other.region() == replica.region() && !other.isEmpty()
                && other.group().status().commitIndex() > replica.group().status().appliedIndex()));
  }

  @Override
  public String complaint() { return complaint; }

  private final class Comparison implements StoreQuery {
    private final SimStore store;
    private final LocalIndex index;
    private final long deadlineNanos;
    private final Map<SimReplica, KeyRange> replicas;

    Comparison(SimStore store, LocalIndex index) {
      this.store = store;
      this.index = index;
      deadlineNanos = store.loop().nanoTime() + PATIENCE_NANOS;
      replicas = replicas();
    }

    @Override
    public List<KeyRange> ranges() { return index.keys().ranges(); }

    @Override
    public long deadlineNanos() { return deadlineNanos; }

    @Override
    public boolean acceptsPart() { return false; }

    @Override
    public void refused(CommandError reason) { begun.remove(index); }

    @Override
    public void read(SearchView view, EngineSnapshot snapshot, long nowMillis, double built) {
      // The view may be from before a replica's arrival.
      if (!replicas.equals(replicas())) {
        refused(null);
        return;
      }
      RangeSet wanted = new RangeSet(ranges());
      List<KeyRange> held = new RangeSet(
          replicas.values().stream().flatMap(range -> wanted.within(range).stream()).toList())
          .ranges();
      try (SearchIndex fresh = build(snapshot, nowMillis, held); SearchView expected = fresh.view()) {
        for (List<String> query : index.keys().isOfLabels() ? LabelWorkload.listings() : SEARCHES) {
          String right = answer(query, expected, snapshot, nowMillis, held);
          String found = answer(query, view, snapshot, nowMillis, held);
          SimViolation.check(right.equals(found), "store %s answers %s of index %s with %s, but its rows say %s",
              store.id(),
              query, index.keys().spec().name(), found, right);
        }
      }
      store.trace("has compared an index with its rows", 0, 0);
      compared.add(index);
    }

    private Map<SimReplica, KeyRange> replicas() {
      return store.replicas().all().stream().filter(replica -> !replica.isEmpty() && !replica.group().restoring())
          .collect(Collectors.toMap(replica -> replica, replica -> replica.executor().region().range()));
    }

    private SearchIndex build(EngineSnapshot snapshot, long nowMillis, List<KeyRange> held) {
      SearchIndex fresh = new NaiveStorage().open(index.keys().spec());
      for (KeyRange range : held) {
        try (EngineCursor rows = snapshot.cursor(Family.WRITE, range, ReadTier.DISK)) {
          while (rows.next())
            if (index.keys().isHeader(rows.key()))
              fresh.update(RedisKeys.keyOf(rows.key()), new SnapshotRows(snapshot, nowMillis, null));
        }
      }
      return fresh;
    }

    private String answer(List<String> query, SearchView view, EngineSnapshot snapshot, long nowMillis,
        List<KeyRange> held) {
      Args args = Args.of(0, query.stream().map(Work::bytes).toArray(byte[][]::new));
      SearchMemory memory = store.front().search().memory();
      try (QueryBudget budget = new QueryBudget(memory, () -> 0, 1, () -> false)) {
        IndexRead read = SearchCommands.read(args).parser().parse(index.keys().spec(), args, budget);
        byte[] part = read.runAtStore(
            new QueryScope(view, index.keys().db(), new SnapshotRows(snapshot, nowMillis, budget), held, false, 1,
                budget));
        ByteBuf reply = Unpooled.buffer();
        RespEncoder.write(read.merge(List.of(part), new IndexRead.Asker(2, "", memory), budget), 2, reply);
        return reply.toString(StandardCharsets.US_ASCII).replaceAll("\r\n(\\$\\d+\r\n)?", " ");
      }
    }
  }
}
