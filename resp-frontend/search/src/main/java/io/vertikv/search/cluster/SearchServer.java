package io.vertikv.search.cluster;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.cluster.SearchAnswer.Result;
import io.vertikv.search.index.DamagedIndex;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.index.WordCounts;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.search.read.IndexRead;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.search.store.LocalIndex;
import io.vertikv.search.store.RangeSet;
import io.vertikv.search.store.SnapshotRows;
import io.vertikv.search.store.StoreIndexes;
import io.vertikv.search.store.StoreQuery;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.txn.region.execute.EngineBarrier;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A store's side of a {@link SearchSurvey}. Any thread. */
final class SearchServer implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(SearchServer.class);
  /** Queries that wait or run here. Each connection of the cluster has at most one. */
  private static final int QUERIES_MAX = 4096;
  /** A command that accepts a part waits so long for a build. Programs read FT.INFO of a small index right after FT.CREATE. */
  private static final long PART_WAIT_MILLIS = 1000;
  private static final int PART_BYTES_MAX = 16 << 20;
  private static final Result OVERLOADED = new SearchAnswer.Refused(
      ErrorKind.BUSY.text("The server is overloaded. Nothing was done. Too many queries wait for a node's indexes."));
  private static final Result LEFT_OUT = new SearchAnswer.Refused(ErrorKind.TRY_AGAIN
      .text("the heap of a node has no room for the index; give that node more memory, or drop other indexes"));
  private static final CommandError PART_TOO_LARGE = new CommandError(
      ErrorKind.REPLY_TOO_LONG, "more than " + PART_BYTES_MAX + " bytes from one node");

  private final SearchNode.Environment node;
  private final StoreIndexes indexes;
  private final KnownCatalogs catalogs;
  private final Function<Args, ReadCommand> commands;
  private final SearchMemory memory;
  private final AtomicInteger underWay = new AtomicInteger();

  SearchServer(SearchNode.Environment node, StoreIndexes indexes, KnownCatalogs catalogs,
      Function<Args, ReadCommand> commands) {
    this.node = node;
    this.indexes = indexes;
    this.catalogs = catalogs;
    this.commands = commands;
    memory = node.store().memory();
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    SearchRequest request;
    try {
      request = SearchRequest.decode(payload);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a query that cannot be decoded: {}", fromStore, malformed.getMessage());
      return;
    }
    answer(request, null, found -> {
      byte[] encoded = found.encode();
      node.home().execute(() -> {
        answer.accept(encoded);
        node.transports().apply(node.home()).flush();
      });
    });
  }

  /** @param asker null unless the client is of this node. @param then runs once, on any thread */
  void answer(SearchRequest request, IndexRead.Asker asker, Consumer<SearchAnswer> then) {
    Query query = new Query(request, asker, answer -> {
      underWay.decrementAndGet();
      then.accept(answer);
    });
    if (underWay.incrementAndGet() > QUERIES_MAX) query.end(OVERLOADED);
    else LeaderBarriers.pass(node.store(), request.wanted(), query::passed);
  }

  /** The budget of a query's work on this node. */
  QueryBudget budget(long deadlineNanos) {
    return new QueryBudget(memory, node.home()::nanoTime, deadlineNanos, indexes::isStopped);
  }

  private final class Query implements StoreQuery {
    private final SearchRequest request;
    private final IndexRead.Asker asker;
    private final Consumer<SearchAnswer> then;
    private final long beganNanos = node.home().nanoTime();
    private List<EngineBarrier> barriers;
    private List<KeyRange> ranges;
    private ReadCommand command;
    private LocalIndex index;

    Query(SearchRequest request, IndexRead.Asker asker, Consumer<SearchAnswer> then) {
      this.request = request;
      this.asker = asker;
      this.then = then;
    }

    void end(Result result) { then.accept(SearchAnswer.of(result)); }

    void passed(List<EngineBarrier> passed) {
      barriers = passed;
      ranges = wantedOf(passed);
      if (ranges.isEmpty() || indexes.isStopped()) end(new SearchAnswer.Nothing());
      else if (request.index() == 0) node.ports().queries().execute(this::readCatalog);
      else if (!submit()) addIndex();
    }

    private void addIndex() {
      if (!LabelIndex.isId(request.index())) {
        catalogs.refresh(request.db(), this::refreshed);
        return;
      }
      node.home().execute(() -> {
        indexes.beginLabels(request.db());
        if (!submit()) end(new SearchAnswer.Nothing());
      });
    }

    private void refreshed(CommandError failure) {
      if (submit()) return;
      if (failure != null || indexes.isStopped()) end(new SearchAnswer.Nothing());
      else end(indexes.isLeftOut(request.index()) ? LEFT_OUT : new SearchAnswer.Outdated());
    }

    private boolean submit() {
      index = indexes.find(request.index());
      if (index == null) return false;
      command = commands.apply(request.args());
      index.submit(this);
      return true;
    }

    private List<KeyRange> wantedOf(List<EngineBarrier> leaders) {
      RangeSet wanted = new RangeSet(request.wanted());
      return new RangeSet(leaders.stream().flatMap(each -> wanted.within(each.range()).stream()).toList()).ranges();
    }

    @Override
    public List<KeyRange> ranges() { return ranges; }

    @Override
    public long deadlineNanos() { return after(acceptsPart() ? PART_WAIT_MILLIS : request.millis()); }

    private long after(long millis) { return beganNanos + TimeUnit.MILLISECONDS.toNanos(millis); }

    @Override
    public boolean acceptsPart() { return command.acceptsPart(); }

    @Override
    public void refused(CommandError reason) {
      end(reason == null ? new SearchAnswer.Nothing() : new SearchAnswer.Refused(reason.text()));
    }

    private void readCatalog() {
      try (EngineSnapshot snapshot = node.store().engine().snapshot()) {
        read(null, snapshot, 0, 1);
      }
    }

    @Override
    public void read(SearchView view, EngineSnapshot snapshot, long nowMillis, double built) {
      // A replica may have been erased between its barrier and the snapshot.
      List<EngineBarrier> held = barriers.stream().filter(EngineBarrier::holdsRows).toList();
      List<KeyRange> covered = held.size() == barriers.size() ? ranges : wantedOf(held);
      SearchAnswer answer;
      try (QueryBudget budget = budget(after(request.millis()))) {
        SnapshotRows rows = new SnapshotRows(snapshot, nowMillis, budget);
        boolean isWhole = index != null && request.round().page() == null
            && index.keys().ranges().stream().allMatch(new RangeSet(covered)::contains);
        answer = answer(new QueryScope(view, request.db(), rows, covered, isWhole, built, budget, request.round(),
            () -> held.stream().map(EngineBarrier::range).toList()), rows);
      }
      then.accept(answer);
    }

    private SearchAnswer answer(QueryScope scope, SnapshotRows rows) {
      SearchAnswer.Catalog catalog = null;
      try {
        catalog = catalog(scope);
        return new SearchAnswer(scope.ranges(), catalog, result(scope));
      } catch (CommandError refusal) {
        return new SearchAnswer(scope.ranges(), catalog, new SearchAnswer.Refused(refusal.text()));
      } catch (EngineFailure failure) {
        LOG.warn("a query cannot read its rows: {}", failure.toString());
        node.store().reportDamage(rows.lastRow(), failure);
        return SearchAnswer.of(new SearchAnswer.Nothing());
      } catch (DamagedIndex damage) {
        throw damage;
      } catch (RuntimeException | StackOverflowError defect) {
        if (index != null) index.suspect();
        return new SearchAnswer(scope.ranges(), catalog, new SearchAnswer.Refused(failed(defect).text()));
      }
    }

    /** Null: the scope does not have its row. */
    private SearchAnswer.Catalog catalog(QueryScope scope) {
      byte[] row = RedisKeys.catalog(request.db());
      if (scope.ranges().stream().noneMatch(range -> range.contains(row))) return null;
      EngineBarrier leader = barriers.stream().filter(each -> each.range().contains(row)).findFirst().orElseThrow();
      return new SearchAnswer.Catalog(IndexCatalog.revisionOf(scope.rows().get(row)), leader.settings());
    }

    private Result result(QueryScope scope) {
      if (index == null || scope.ranges().isEmpty()) return new SearchAnswer.Nothing();
      IndexRead read = command.parser().parse(index.keys().spec(), request.args(), scope.budget());
      // The store that answers only for the catalog must not cost an index of one slot a further round.
      boolean hasKeys = new RangeSet(scope.ranges()).overlapsAny(index.keys().ranges());
      if (hasKeys && read.countsFirst(scope) instanceof WordCounts own) return new SearchAnswer.Counts(own);
      byte[] part = read.runAtStore(scope);
      boolean isOnlyPart = asker != null && scope.isWhole() && request.isAll()
          && scope.ranges().equals(request.wanted());
      if (isOnlyPart && read.remainders(List.of(part), request.db(), scope.budget()).isEmpty())
        return new SearchAnswer.Merged(read.merge(List.of(part), asker, scope.budget()));
      // The only part stays on this node.
      if (!isOnlyPart && part.length > PART_BYTES_MAX) throw PART_TOO_LARGE;
      return new SearchAnswer.Part(part);
    }
  }

  /** One query's defect must not end a worker, and with it the node. */
  static CommandError failed(Throwable defect) {
    LOG.error("a query of an index has failed", defect);
    return new CommandError(ErrorKind.ERR, "the query has failed with an internal error; see the nodes' logs");
  }
}
