package io.vertikv.resp.admin;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.resp.admin.InfoCommand.Database;
import io.vertikv.resp.change.KeyCounts;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.operation.TaskRun;
import io.vertikv.resp.session.operation.VisitOperation;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.fanout.StoreCounters;
import io.vertikv.txn.region.RegionFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.function.Consumer;

/** How many keys the databases have: the sums of the stores and of the regions. When databases are swapped or regions merge meanwhile, it begins anew. */
final class KeyspaceFigures implements FanOut.Task<TaskRun, RegionFailure> {
  private static final int WINDOW_MAX = 32;
  private static final long UNKNOWN = -1;

  private final Session session;
  private final long[] keys;
  private final long[] expires;
  private final long[] ttlMillis;
  /** The number of the settings that the first region with a place for keys had. */
  private long settings = UNKNOWN;
  /** The error with which a region has answered; null: none has. */
  private RespReply refusal;

  private KeyspaceFigures(Session session) {
    this.session = session;
    int count = session.frontEnd().databases().count();
    keys = new long[count];
    expires = new long[count];
    ttlMillis = new long[count];
  }

  /** For a script: the figures as its transaction sees them, with its own writes. */
  static List<Database> of(FrontEnd frontEnd, Tx tx, Args args) {
    Scope.KEYSPACE.require(tx, args);
    List<Database> found = new ArrayList<>();
    for (KeyCounts.Count count : KeyCounts.count(tx, frontEnd.databases().at(tx)))
      if (count.keys() > 0) found.add(database(count.number(), count.keys(), count.expires(), count.ttlMillis()));
    return found;
  }

  /** The exact figures, or an error reply. Start it when the session's earlier commands are answered. */
  static LoopPromise<List<Database>, RespReply> count(Session session) {
    return (succeeded, failed) -> {
      KeyspaceFigures figures = new KeyspaceFigures(session);
      KeyRange stored = new KeyRange(KeyCounts.least(), KeyRange.ALL.end());
      FanOut.over(List.of(stored), session.frontEnd().regionRoutes(), figures).start(end -> {
        if (end == FanOut.End.COVERED) succeeded.accept(figures.databases());
        else if (figures.refusal != null) failed.accept(figures.refusal);
        else count(session).start(succeeded, failed);
      }, failure -> failed.accept(RespReply.error(Errors.text(failure))));
    };
  }

  /** The figures that the reachable replicas last knew. They include expired keys. */
  static void estimate(Session session, Consumer<List<Database>> then) {
    session.frontEnd().storeCounters(session.loop()).estimate(sums -> {
      KeyspaceFigures figures = new KeyspaceFigures(session);
      figures.add(sums);
      then.accept(figures.databases());
    });
  }

  @Override
  public LoopPromise<FanOut.Answer<TaskRun>, RegionFailure> visit(KeyRange part) {
    return VisitOperation.send(session, countOf(part));
  }

  private TaskRun countOf(KeyRange part) { return new TaskRun(part.start(), 0, new KeyCounts(keys.length)); }

  @Override
  public int batchWindow(int taken) { return taken == 0 ? 0 : FanOut.BATCH_MAX; }

  @Override
  public LoopPromise<Map<Integer, FanOut.Answer<TaskRun>>, RegionFailure> visitInBatch(List<KeyRange> parts) {
    return VisitOperation.sendInBatch(session, parts.stream().map(this::countOf).toList());
  }

  @Override
  public int window(int taken) { return FanOut.growingWindow(taken, WINDOW_MAX); }

  @Override
  public boolean take(TaskRun visit, KeyRange covered) {
    if (!(visit.reply() instanceof RespReply.Array(List<RespReply> items))) {
      refusal = visit.reply();
      return false;
    }
    PrimitiveIterator.OfLong figures = items.stream().mapToLong(item -> ((RespReply.Int) item).value()).iterator();
    long settingsThere = figures.nextLong();
    if (settingsThere == KeyCounts.MERGED) return false;
    if (!KeySpaces.UNITS.isLeftOutOfSettings(covered)) {
      if (settings == UNKNOWN) settings = settingsThere;
      if (settingsThere != settings) return false;
    }
    while (figures.hasNext()) {
      int number = (int) figures.nextLong();
      keys[number] += figures.nextLong();
      expires[number] += figures.nextLong();
      ttlMillis[number] += figures.nextLong();
    }
    return true;
  }

  @Override
  public void askStores(KeyRange rest, Consumer<List<KeyRange>> gaps) {
    if (settings == UNKNOWN) {
      gaps.accept(List.of(rest));
      return;
    }
    session.frontEnd().storeCounters(session.loop()).sum(rest, settings, sums -> {
      add(sums);
      gaps.accept(sums.gaps());
    });
  }

  private void add(StoreCounters.Sums sums) {
    NodeDatabases databases = session.frontEnd().databases();
    Databases map = sums.settings().number() == 0 ? databases.asStored() : databases.of(sums.settings());
    long nowMillis = session.loop().wallMillis();
    for (int number = 0; number < keys.length; number++) {
      int stored = map.stored(number);
      long expiring = sums.counter(KeyEntry.expiresCounter(stored));
      keys[number] += sums.counter(KeyEntry.keysCounter(stored));
      expires[number] += expiring;
      ttlMillis[number] += sums.counter(KeyEntry.dueCounter(stored)) - expiring * nowMillis;
    }
  }

  private List<Database> databases() {
    List<Database> found = new ArrayList<>();
    for (int number = 0; number < keys.length; number++) {
      if (keys[number] > 0) found.add(database(number, keys[number], expires[number], ttlMillis[number]));
    }
    return found;
  }

  private static Database database(int number, long keys, long expires, long ttlMillis) {
    return new Database(number, keys, expires, expires <= 0 ? 0 : Math.max(0, ttlMillis / expires));
  }
}
