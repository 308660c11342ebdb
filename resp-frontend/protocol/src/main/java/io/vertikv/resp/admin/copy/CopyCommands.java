package io.vertikv.resp.admin.copy;

import static io.vertikv.redis.command.CommandSpec.Group.SERVER;

import io.vertikv.placement.timeline.FeedReport;
import io.vertikv.placement.timeline.Timeline;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.CommandSpec.Subject;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.redis.replay.RestoreKeysCommand;
import io.vertikv.redis.replay.RestorePartCommand;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.change.CommitCursor;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.resp.change.SnapshotCursor;
import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.operation.TaskRun;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.retention.ClusterLeases;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** RETENTION, CHANGES and SNAPSHOT read the data for a copy; RESTORE-PART, RESTORE-KEYS and REPLAY write one. */
public final class CopyCommands {
  private static final String SINCE = "VertiKV";
  private static final String PER_REGION = "O(N) with N regions";
  private static final String PER_STORE = "O(N) with N stores";
  private static final int NAME_BYTES_MAX = 128;
  private static final long SECONDS_MAX = TimeUnit.DAYS.toSeconds(31);
  private static final long COMMITS = 1_000;
  private static final long BLOCK_MILLIS_MAX = 60_000;
  private static final int DATABASES_MAX = 0xFFFF;
  /** With more regions, a cursor covers several. */
  private static final int CURSORS_MAX = 1 << 16;
  private static final CommandError BAD_DATABASES = new CommandError(
      "ERR the databases must be the reply of SNAPSHOT DATABASES");
  private static final CommandError BAD_NAME = new CommandError(
      "ERR the name of a lease has 1 to " + NAME_BYTES_MAX + " bytes");
  private static final CommandError BAD_DEADLINE = new CommandError(
      "ERR the deadline must be 1 to " + MonotonicClocks.HORIZON_MILLIS + " milliseconds away");
  private static final CommandError DEADLINE_IN_TRANSACTION = new CommandError(ErrorKind.IN_BLOCK.text());
  private static final CommandError BAD_SECONDS = new CommandError(
      "ERR a lease lasts from 1 to " + SECONDS_MAX + " seconds");
  private static final CommandError BAD_TIMESTAMP = new CommandError("ERR a timestamp is a positive integer");
  private static final CommandError BAD_SHARE = new CommandError(
      "ERR SHARE takes an index from 0, and a greater count of at most " + KeyShare.COUNT_MAX);
  private static final CommandError SHARES_UNKNOWN = new CommandError(
      "ERR SHARE needs cluster version " + Feature.STORE_FEEDS.since() + ": upgrade all nodes first");
  private static final SessionCommand RETENTION_HELP = SessionCommand.help(
      "RETENTION <subcommand> [<arg> ...]. Subcommands are:",
      "CREATE <name> <seconds> <CHANGES | SNAPSHOT | EXPIRED> [...]",
      "    Keep the changes, the present state or expired keys from now on. Return the timestamp.",
      "DROP <name>",
      "    End a lease and free its disk space.",
      "LIST",
      "    List the leases.",
      "RENEW <name> [<timestamp>]",
      "    Restart the seconds of a lease, and release what is older than <timestamp>.",
      "TIMELINE [<timestamp> <id>]",
      "    Return a fresh timestamp and the id of its timeline. Fail if the given position is on another one.",
      "HELP",
      "    Print this help.");
  private static final SessionCommand SNAPSHOT_HELP = SessionCommand.help(
      "SNAPSHOT <subcommand> [<arg> ...]. Subcommands are:",
      "CURSORS",
      "    Return a cursor for each region, to scan them in parallel.",
      "DATABASES <timestamp>",
      "    Return the order of the databases at <timestamp>, for SCAN-KEPT.",
      "SCAN <timestamp> <cursor>",
      "    Return the next cursor, and commands that restore keys as they were at <timestamp>.",
      "SCAN-KEPT <timestamp> <cursor> <lease> [<database> ...]",
      "    The same without the ranges that were deleted since, and 1 if any may be missing.",
      "HELP",
      "    Print this help.");

  private static final List<CommandSpec> WITH_RETENTION = List.of(
      CommandSpec.session("RETENTION", -2).containing(List.of(
          admin("CREATE", -5).syntax("name seconds <CHANGES | SNAPSHOT | EXPIRED>...").doc(SERVER, SINCE, PER_STORE,
              "Keeps the changes, the present state or expired keys from here on; returns the timestamp."),
          admin("DROP", 3).syntax("name").doc(SERVER, SINCE, PER_STORE, "Ends a lease."),
          help(),
          admin("LIST", 2).doc(SERVER, SINCE, "O(1)", "Lists the leases."),
          admin("RENEW", -3).syntax("name [timestamp]").doc(SERVER, SINCE, PER_STORE,
              "Renews a lease, and releases what is older than the timestamp."),
          admin("TIMELINE", -2).syntax("[timestamp id]").doc(SERVER, SINCE, PER_REGION,
              "Returns a fresh timestamp and the id of its timeline; fails if the given position is on another one.")))
          .doc(SERVER, SINCE, "Depends on subcommand.", "A container for retention lease commands."),
      admin("CHANGES", -2).checking(Subject.ALL_KEYS)
          .syntax("timestamp [COUNT count] [BLOCK milliseconds] [CURSOR cursor] [TIMELINE id] [SHARE index count]")
          .doc(SERVER, SINCE, "O(N+M) with N stores and M changes",
              "Returns the timestamp up to which the reply is complete, and "
                  + "the commits after the given timestamp as commands."),
      CommandSpec.session("SNAPSHOT", -2).containing(List.of(
          admin("CURSORS", 2).doc(SERVER, SINCE, PER_REGION,
              "Returns a cursor for each region, to scan them in parallel."),
          admin("DATABASES", 3).syntax("timestamp").doc(SERVER, SINCE,
              "O(N) with N databases", "Returns the order of the databases at the timestamp, for SNAPSHOT SCAN-KEPT."),
          help(),
          admin("SCAN", 4).checking(Subject.ALL_KEYS).syntax("timestamp cursor").doc(SERVER, SINCE,
              "O(N) with N keys and elements returned",
              "Returns the next cursor, and commands that restore some keys as they were at the timestamp."),
          admin("SCAN-KEPT", -5).checking(Subject.ALL_KEYS)
              .syntax("timestamp cursor lease [database...]").doc(SERVER, SINCE,
                  "O(N) with N keys and elements returned",
                  "Does SNAPSHOT SCAN without the ranges that were deleted since, "
                      + "and also returns whether any may be missing.")))
          .doc(SERVER, SINCE, "Depends on subcommand.", "A container for commands that read a snapshot of all data."),
      CommandSpec.write(KeyPart.COMMAND, 5, Keys.at(1), RestorePartCommand::run).uses(KeyUse.OVERWRITE)
          .in(Category.KEYSPACE).denyOom()
          .with(Flag.ADMIN, Flag.NOSCRIPT)
          .syntax("key <NEW | offset> unix-time-milliseconds serialized-value").doc(SERVER, SINCE,
              "O(N) with N elements",
              "Creates a key from the first part of a value, or adds the next part."),
      CommandSpec.write("REPLAY", -2, ReplayCommand.KEYS, ReplayCommand::run).checking(Subject.REPLAYED_COMMANDS)
          .with(CommandSpec.Trait.CHECKS_WRITER).with(CommandSpec.Trait.DELEGATES)
          .denyOom()
          .with(Flag.ADMIN, Flag.NOSCRIPT, Flag.SKIP_SLOWLOG)
          .syntax("name [from to [argument...]]").doc(SERVER, SINCE, "Depends on the commands.",
              "Applies another server's writes exactly once, without "
                  + "expiring keys. With only a name, returns the checkpoint."));

  private static final CommandSpec RESTORE_KEYS = CommandSpec
      .write(RestoreKeysCommand.NAME, 2, RestoreKeysCommand.KEYS, RestoreKeysCommand::run)
      .checking(Subject.BATCHED_COMMANDS).needing(Feature.TABLE_ENTRIES, RestoreKeysCommand::hasCommands)
      .in(Category.KEYSPACE).denyOom().with(Flag.ADMIN, Flag.NOSCRIPT, Flag.SKIP_SLOWLOG).syntax("batch")
      .doc(SERVER, SINCE, "O(N) with N keys and elements",
          "Creates the keys of a batch, up to the end of the first key's region, and returns their number.");

  private static final CommandSpec ALLOW_OOM = admin("ALLOW-OOM", 1).doc(SERVER, SINCE, "O(1)",
      "Lets the connection write above maxmemory, until RESET.");

  private static final CommandSpec ALLOW_LONG_ARGUMENTS = admin("ALLOW-LONG-ARGUMENTS", 1).doc(SERVER, SINCE, "O(1)",
      "Lets the connection send arguments as long as a request, until RESET.");

  private static final CommandSpec WRITE_DEADLINE = admin("WRITE-DEADLINE", 2).syntax("milliseconds")
      .needing(Feature.WRITE_DEADLINES, _ -> true).doc(SERVER, SINCE, "O(1)",
          "Refuses the connection's writes that would run after this time, until it is sent again or RESET.");

  public static final List<CommandSpec> TABLE = Stream
      .concat(WITH_RETENTION.stream(),
          Stream.of(RESTORE_KEYS, ALLOW_OOM, ALLOW_LONG_ARGUMENTS, WRITE_DEADLINE, PlacementCommands.COMMAND,
              StandbyCommands.COMMAND,
              JobCommands.COMMAND))
      .toList();

  private CopyCommands() {}

  static CommandSpec admin(String name, int arity) {
    return CommandSpec.session(name, arity).with(Flag.ADMIN, Flag.NOSCRIPT, Flag.NO_MULTI);
  }

  static CommandSpec help() {
    return CommandSpec.session("HELP", 2).with(Flag.LOADING, Flag.STALE).doc(SERVER, SINCE, "O(1)",
        "Lists the subcommands.");
  }

  public static Map<String, SessionCommand> code() {
    Map<String, SessionCommand> code = new HashMap<>(Map.of("ALLOW-OOM", CopyCommands::allowOom,
        "ALLOW-LONG-ARGUMENTS", CopyCommands::allowLongArguments, "WRITE-DEADLINE", CopyCommands::writeDeadline,
        "SNAPSHOT|DATABASES", CopyCommands::databases, "SNAPSHOT|SCAN-KEPT", CopyCommands::scanKept,
        "RETENTION|TIMELINE", CopyCommands::timeline));
    code.putAll(Map.of("RETENTION|CREATE", CopyCommands::create, "RETENTION|RENEW", CopyCommands::renew,
        "RETENTION|DROP",
        CopyCommands::drop,
        "RETENTION|LIST", (session, args) -> RegionTour.answer(session, tour -> new LeaseSteps(tour).list()),
        "CHANGES", CopyCommands::changes, "SNAPSHOT|CURSORS", CopyCommands::cursors, "SNAPSHOT|SCAN",
        CopyCommands::scan, "RETENTION|HELP", RETENTION_HELP, "SNAPSHOT|HELP", SNAPSHOT_HELP));
    return code;
  }

  private static RespReply allowLongArguments(Session session, Args args) {
    session.intake().decoder().allowLongArguments(true);
    return RespReply.OK;
  }

  private static RespReply writeDeadline(Session session, Args args) {
    if (session.state().transaction() != null) throw DEADLINE_IN_TRANSACTION;
    long millis = Parse.atLeastOne(args, 1, BAD_DEADLINE);
    if (millis > MonotonicClocks.HORIZON_MILLIS) throw BAD_DEADLINE;
    session.login().writeBefore(session.frontEnd().clocks().reading() + millis);
    return RespReply.OK;
  }

  private static RespReply allowOom(Session session, Args args) {
    session.state().allowsOom(true);
    return RespReply.OK;
  }

  /**
   * A transaction over several regions gets one timestamp in all of them only where there is a lease. So the moment comes behind a second tour, which
   * waits for those that were under way during the first.
   */
  private static RespReply create(Session session, Args args) {
    Bytes name = name(args);
    long seconds = Parse.atLeastOne(args, 3, BAD_SECONDS);
    if (seconds > SECONDS_MAX) throw BAD_SECONDS;
    Set<RetentionLease.Kind> kinds = EnumSet.noneOf(RetentionLease.Kind.class);
    for (int i = 4; i < args.count(); i++) kinds.add(kind(args, i));
    long millis = TimeUnit.SECONDS.toMillis(seconds);
    return RegionTour.answer(session, tour -> tour.now()
        .then(fromTs -> new LeaseSteps(tour).create(new RetentionLease(name, kinds, fromTs, millis, 0)))
        .then(_ -> tour.settledNow())
        .then(_ -> tour.settledNow())
        .then(ts -> tour.confirm(new FeedReport(FeedReport.NO_POSITION, Timeline.UNKNOWN, List.of(ts)))
            .map(_ -> RespReply.integer(ts))));
  }

  private static RespReply timeline(Session session, Args args) {
    if (args.count() != 2 && args.count() != 4) throw CommandError.SYNTAX;
    long afterTs = args.count() == 2 ? FeedReport.NO_POSITION : Parse.atLeastOne(args, 2, BAD_TIMESTAMP);
    long timeline = args.count() == 2 ? Timeline.UNKNOWN : TimelineIds.parse(args.text(3));
    return RegionTour.answer(session, tour -> tour.settledNow().then(ts -> {
      if (ts < afterTs) return LoopPromise.failure(RegionTour.OTHER_TIMELINE);
      return tour.confirm(new FeedReport(afterTs, timeline, List.of(ts)))
          .map(id -> RespReply.array(RespReply.integer(ts), RespReply.bulk(TimelineIds.text(id))));
    }));
  }

  private static RetentionLease.Kind kind(Args args, int at) {
    for (RetentionLease.Kind kind : RetentionLease.Kind.values()) if (args.is(at, kind.name())) return kind;
    throw CommandError.SYNTAX;
  }

  private static Bytes name(Args args) { return name(args, 2); }

  private static Bytes name(Args args, int at) {
    if (args.length(at) == 0 || args.length(at) > NAME_BYTES_MAX) throw BAD_NAME;
    return Bytes.of(args.bytes(at));
  }

  private static RespReply renew(Session session, Args args) {
    if (args.count() > 4) throw CommandError.SYNTAX;
    Bytes name = name(args);
    long ts = args.count() == 3 ? 0 : Parse.atLeastOne(args, 3, BAD_TIMESTAMP);
    return RegionTour.answer(session,
        tour -> tour.at(ts).then(_ -> new LeaseSteps(tour).renew(name, ts)).map(_ -> RespReply.OK));
  }

  private static RespReply drop(Session session, Args args) {
    Bytes name = name(args);
    return RegionTour.answer(session,
        tour -> new LeaseSteps(tour).drop(name).map(found -> RespReply.integer(found ? 1 : 0)));
  }

  private static RespReply changes(Session session, Args args) {
    long afterTs = Parse.atLeastOne(args, 1, BAD_TIMESTAMP);
    long count = COMMITS;
    long blockMillis = 0;
    String cursor = null;
    String timeline = null;
    KeyShare share = KeyShare.ALL;
    for (int i = 2; i < args.count(); i += 2) {
      if (i + 1 == args.count()) throw CommandError.SYNTAX;
      if (args.is(i, "COUNT")) count = Parse.atLeastOne(args, i + 1, Parse.MUST_BE_POSITIVE);
      else if (args.is(i, "BLOCK")) blockMillis = Parse.atLeastOne(args, i + 1, Parse.MUST_BE_POSITIVE);
      else if (args.is(i, "CURSOR")) cursor = args.text(i + 1);
      else if (args.is(i, "TIMELINE")) timeline = args.text(i + 1);
      else if (args.is(i, "SHARE") && i + 2 < args.count()) share = share(session, args, ++i);
      else throw CommandError.SYNTAX;
    }
    FeedRequest request = new FeedRequest(afterTs, timeline == null ? Timeline.UNKNOWN : TimelineIds.parse(timeline),
        timeline != null, cursor != null, share);
    // Regions drop released changes in their own time, and an idle one has none. A consumer learns at once that its lease has ended.
    if (afterTs < session.frontEnd().clusterLeases().map(ClusterLeases::releasedTs).orElse(0L))
      return RegionTour.TOO_OLD;
    if (cursor != null && !cursor.equals(CommitCursor.NONE)) return continueCommit(session, request, cursor);
    long commits = Math.min(count, FeedPage.Limits.MAX.commits());
    long millis = Math.min(blockMillis, BLOCK_MILLIS_MAX);
    return RegionTour.begin(session, tour -> new ChangeRead(tour, request, commits, millis).begin());
  }

  private static KeyShare share(Session session, Args args, int at) {
    long index = Parse.atLeastZero(args, at, BAD_SHARE);
    long count = Parse.atLeastOne(args, at + 1, BAD_SHARE);
    if (!KeyShare.exists(index, count)) throw BAD_SHARE;
    if (count > 1 && !session.frontEnd().supports(Feature.STORE_FEEDS)) throw SHARES_UNKNOWN;
    return new KeyShare((int) index, (int) count);
  }

  private static RespReply continueCommit(Session session, FeedRequest request, String text) {
    CommitCursor cursor = CommitCursor.parse(text);
    if (cursor.ts() - 1 != request.afterTs()) throw CommitCursor.INVALID;
    return RegionTour.begin(session,
        tour -> tour.at(cursor.ts())
            .start(_ -> new LargeCommit(tour, request, cursor.ts()).resume(cursor), tour::reply));
  }

  /** The routes may be old. The cursors cover all keys all the same, and a scan goes on from region to region. */
  private static RespReply cursors(Session session, Args args) {
    List<KeyRange> ranges = session.frontEnd().regionRoutes().map().divide(KeyRange.ALL, CURSORS_MAX,
        Integer.MAX_VALUE);
    return RespReply.array(ranges.stream().map(range -> SnapshotCursor.at(range).toReply()).toList());
  }

  private static RespReply scan(Session session, Args args) {
    long ts = Parse.atLeastOne(args, 2, BAD_TIMESTAMP);
    SnapshotCursor cursor = SnapshotCursor.parse(args.text(3));
    return readRegion(session, cursor.rest().start(), ts, new RegionTask.Scan(cursor));
  }

  private static RespReply databases(Session session, Args args) {
    long ts = Parse.atLeastOne(args, 2, BAD_TIMESTAMP);
    return readRegion(session, KeyRange.ALL.start(), ts, new RegionTask.ReadDatabases());
  }

  private static RespReply scanKept(Session session, Args args) {
    long ts = Parse.atLeastOne(args, 2, BAD_TIMESTAMP);
    SnapshotCursor cursor = SnapshotCursor.parse(args.text(3));
    if (args.count() - 5 > DATABASES_MAX) throw BAD_DATABASES;
    List<Integer> databases = new ArrayList<>();
    for (int i = 5; i < args.count(); i++) {
      long stored = Parse.atLeastZero(args, i, BAD_DATABASES);
      if (stored >= DATABASES_MAX) throw BAD_DATABASES;
      databases.add((int) stored);
    }
    RegionTask scan = new RegionTask.ScanKept(cursor, name(args, 4), databases);
    return readRegion(session, cursor.rest().start(), ts, scan);
  }

  /** Answers with the reply of the key's region, as of the timestamp. */
  private static RespReply readRegion(Session session, byte[] key, long ts, RegionTask task) {
    return RegionTour.answer(session, tour -> tour.at(ts).then(_ -> tour.one(key, ts, task)).map(TaskRun::reply));
  }
}
