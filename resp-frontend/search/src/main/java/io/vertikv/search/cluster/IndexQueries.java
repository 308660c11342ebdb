package io.vertikv.search.cluster;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.acl.User;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.session.Session;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.index.SearchRound;
import io.vertikv.search.index.WordCounts;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.search.read.IndexRead;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.search.store.IndexedKeys;
import io.vertikv.search.store.RangeSet;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.fence.IncompleteCopy;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs the commands that read an index, for the clients of this node. Each method is called on its session's loop, and answers there. */
public final class IndexQueries {
  public static final CommandError NOT_PERMITTED = new CommandError(ErrorKind.NO_PERMISSION,
      "User does not have the required permissions to query the index");
  private static final CommandError OTHER_WORDS = new CommandError(ErrorKind.ERR,
      "the nodes' programs divide the query into different words");

  private final SearchNode.Environment node;
  private final SearchServer ownStore;
  private final KnownCatalogs catalogs;
  private final Function<Args, ReadCommand> commands;
  private final SearchMemory memory;

  IndexQueries(SearchNode.Environment node, SearchServer ownStore, KnownCatalogs catalogs,
      Function<Args, ReadCommand> commands) {
    this.node = node;
    this.ownStore = ownStore;
    this.catalogs = catalogs;
    this.commands = commands;
    memory = node.store().memory();
  }

  /** Whether the session's user may read, or read and write, all keys that the index may have with this command. */
  public static boolean permits(Session session, Args command, IndexSpec index, boolean writes) {
    return session.login().user().mayUsePrefixes(session.frontEnd().access().catalog().find(command), command,
        index.prefixes().stream().map(Bytes::array).toList(), writes);
  }

  /** Runs a {@link ReadCommand}. The session's earlier commands must have their replies. @param then gets errors too */
  public void run(Session session, Args args, int protocol, Consumer<RespReply> then) {
    runFor(session, args, args, protocol, then);
  }

  /** The same, as a step of the client's command and with its permissions. */
  public void runFor(Session session, Args command, Args args, int protocol, Consumer<RespReply> then) {
    new Call(session, protocol, then) {
      @Override
      void attempt(KnownCatalogs.Copy copy) {
        IndexSpec index = args.length(1) > IndexCatalog.NAME_BYTES_MAX ? null : copy.catalog().find(args.text(1));
        if (index == null) validate(() -> refuse(IndexCatalog.UNKNOWN_INDEX.text()));
        else if (!permits(session, command, index, false)) validate(() -> refuse(NOT_PERMITTED.text()));
        else query(copy.keys().get(index.id()), args, firstRound());
      }
    }.begin();
  }

  /** Runs a {@link ReadCommand} on the {@link LabelIndex} of the session's database, as {@link #run} does. */
  public void runOnLabels(Session session, Args args, Consumer<RespReply> then) {
    new Call(session, session.protocol(), then) {
      @Override
      boolean needsCatalog() { return false; }

      @Override
      void attempt(KnownCatalogs.Copy copy) {
        query(new IndexedKeys(db(), LabelIndex.definition(db())), args, firstRound());
      }
    }.begin();
  }

  /** Makes a reply from the catalog of the session's database, as of a moment after this call. */
  public void withCatalog(Session session, Function<IndexCatalog, RespReply> reply, Consumer<RespReply> then) {
    new Call(session, session.protocol(), then) {
      @Override
      void attempt(KnownCatalogs.Copy copy) { validate(() -> then.accept(reply.apply(copy.catalog()))); }
    }.begin();
  }

  private SearchRound firstRound() {
    if (!node.version().supports(Feature.SEARCH_ROUNDS)) return SearchRound.ONLY;
    return SearchRound.first(node.version().supports(Feature.MARKED_ROWS)
        ? SearchRound.Protocol.MARKED_ROWS
        : SearchRound.Protocol.UNMARKED_ROWS);
  }

  /** A command, which begins again whenever the node's copy of the catalog turns out to be old. */
  private abstract class Call implements SearchSurvey.Listener {
    private final Session session;
    private final Loop loop;
    private final IndexRead.Asker asker;
    private final Consumer<RespReply> then;
    private final long deadlineNanos;
    private final int number;
    private int db;
    private long revision;
    private Consumer<List<SearchAnswer.Result>> whenCovered;

    Call(Session session, int protocol, Consumer<RespReply> then) {
      this.session = session;
      this.then = then;
      loop = session.loop();
      number = session.db();
      User user = session.login().user();
      asker = new IndexRead.Asker(protocol, session.isInternal() ? "" : user.name(), memory, user::mayRead);
      deadlineNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(node.ports().timeoutMillis());
    }

    abstract void attempt(KnownCatalogs.Copy copy);

    /** False: the catalog's leader only confirms which stored database the client has selected. */
    boolean needsCatalog() {
      return true;
    }

    final int db() { return db; }

    final void begin() {
      db = session.frontEnd().databases().latest().stored(number);
      KnownCatalogs.Copy copy = catalogs.of(db);
      revision = copy.catalog().revision();
      if (loop.nanoTime() - deadlineNanos > 0) refuse(QueryBudget.TIMED_OUT.text());
      else attempt(copy);
    }

    /** Runs the task if the copy is current. */
    final void validate(Runnable task) {
      survey(null, Args.of(0), SearchRound.ONLY, _ -> task.run());
    }

    /** Runs this round of a command, and those that it leads to. */
    final void query(IndexedKeys keys, Args args, SearchRound round) {
      if (loop.nanoTime() - deadlineNanos > 0) refuse(QueryBudget.TIMED_OUT.text());
      else survey(keys, args, round, results -> conclude(keys, args, round, results));
    }

    /** @param keys null: only the catalog is asked for */
    private void survey(IndexedKeys keys, Args args, SearchRound round, Consumer<List<SearchAnswer.Result>> covered) {
      whenCovered = covered;
      RangeSet wanted = new RangeSet(keys == null ? List.of() : keys.ranges());
      wanted.add(new KeyRange(RedisKeys.catalog(db), RedisKeys.after(RedisKeys.catalog(db))));
      SearchRequest request = new SearchRequest(db, keys == null ? 0 : keys.spec().id(), true,
          TimeUnit.NANOSECONDS.toMillis(deadlineNanos - loop.nanoTime()), wanted.ranges(), args, round);
      new SearchSurvey(node, ownStore, loop, request, asker, this).start(session.frontEnd().regionRoutes().map());
    }

    @Override
    public final boolean accepts(SearchAnswer.Catalog catalog) {
      NodeDatabases databases = session.frontEnd().databases();
      if (catalog.settings().number() > databases.settings().number()) databases.learn(catalog.settings());
      // The catalog's leader learns of a copy's start before this node, whose dispatcher has admitted the command.
      IncompleteCopy copy = IncompleteCopy.of(catalog.settings());
      if (copy != null && !session.login().isServedDuring(copy))
        loop.execute(() -> refuse(Errors.loading(copy).text()));
      else if (databases.latest().stored(number) != db) loop.execute(this::begin);
      else if (needsCatalog() && catalog.revision() != revision) outdated();
      else return true;
      return false;
    }

    @Override
    public final void outdated() {
      catalogs.refresh(db, failure -> loop.execute(failure == null ? this::begin : () -> refuse(failure.text())));
    }

    @Override
    public final void covered(List<SearchAnswer.Result> results) { whenCovered.accept(results); }

    @Override
    public final void failed(String error) { refuse(error); }

    final void refuse(String error) { then.accept(RespReply.error(error)); }

    private void conclude(IndexedKeys keys, Args args, SearchRound round, List<SearchAnswer.Result> results) {
      if (results.getFirst() instanceof SearchAnswer.Merged(RespReply reply)) {
        then.accept(reply);
        return;
      }
      List<WordCounts> counts = results.stream().filter(SearchAnswer.Counts.class::isInstance)
          .map(result -> ((SearchAnswer.Counts) result).counts()).toList();
      if (!counts.isEmpty()) {
        if (counts.stream().allMatch(counts.getFirst()::fits))
          query(keys, args, round.with(counts.stream().reduce(WordCounts::plus).orElseThrow()));
        else refuse(OTHER_WORDS.text());
        return;
      }
      List<byte[]> parts = results.stream().map(result -> ((SearchAnswer.Part) result).bytes()).toList();
      new PartsMerge(session, node.ports().queries(), ownStore.budget(deadlineNanos), asker, round, conclusion -> {
        switch (conclusion) {
          case IndexRead.Replied(RespReply reply) -> then.accept(reply);
          case IndexRead.Located(Bytes page) -> query(keys, args, round.at(page));
        }
      }).start(parts, db, budget -> commands.apply(args).parser().parse(keys.spec(), args, budget));
    }
  }
}
