package io.vertikv.resp.admin.copy;

import static io.vertikv.redis.command.CommandSpec.Group.SERVER;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.CommandSpec.Subject;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.UserTable;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.job.JobRecordHead;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.RestoreMark;
import io.vertikv.txn.fence.WriteFence;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** STANDBY: what a standby cluster asks of its primary, and of its own nodes. Operators use {@code vertikv ctl} instead. */
public final class StandbyCommands {
  private static final CommandError INTERNAL = new CommandError(
      "ERR only the node itself may send this; see vertikv ctl follow, switchover and promote");
  private static final int NUMBER_AT = 5;
  private static final SessionCommand HELP = SessionCommand.help(
      "STANDBY <subcommand> [<arg> ...]. Nodes send these; use vertikv ctl follow, switchover and promote.",
      "CHECKPOINT <name>", "    Return a checkpoint of REPLAY.",
      "GET", "    Return the settings that hold the cluster's role.",
      "NODES [TLS]", "    List the addresses of the nodes.",
      "SET <record> <writer> <next> [<number>]", "    Change the role.",
      "SETUSERS <table>", "    Replace the users by those of the primary.",
      "USERS", "    Return the table of users.",
      "WRITER <writer | RESTORE>", "    Let the connection write to a standby, or during a restore.",
      "YIELD <addresses> <user> <password> [TLS] [DRYRUN]",
      "    Stop writes for a switchover, or check that it is possible.",
      "HELP", "    Print this help.");

  private static final Keys CHECKPOINT_KEY = new Keys() {
    @Override
    public void each(Args args, IntConsumer position) {}

    @Override
    public void places(Args args, Consumer<byte[]> each) { each.accept(RedisKeys.checkpoint(args.bytes(2))); }
  };

  static final CommandSpec COMMAND = CommandSpec.session("STANDBY", -2).containing(List.of(
      row(CommandSpec
          .read("CHECKPOINT", 3, CHECKPOINT_KEY,
              (tx, args) -> RespReply.bulk(ReplayCommand.checkpoint(tx, args.bytes(2))))
          .without(Flag.READONLY).syntax("name"), "Returns a checkpoint of REPLAY, also where writes are refused."),
      row(CommandSpec.read("GET", 2, Keys.NONE, StandbyCommands::get).without(Flag.READONLY)
          .with(Trait.GRANTED_FOR_RESTORE),
          "Returns the number and the content of the settings that hold the cluster's role."),
      CopyCommands.help(),
      row(CommandSpec.session("NODES", -2).syntax("[TLS]"), "Lists the addresses at which clients reach the nodes."),
      row(CommandSpec.write("SET", -5, Keys.NONE, StandbyCommands::set).alone().over(Scope.KEYSPACE)
          .with(Trait.CHANGES_SETTINGS, Trait.CHECKS_WRITER, Trait.GRANTED_FOR_RESTORE)
          .needing(Feature.LOCAL_RESTORE_TOKENS, args -> args.count() > NUMBER_AT)
          .syntax("record writer next [number]"),
          "For the node itself or a restore: changes the cluster's role, if its record and number are the given ones."),
      row(CommandSpec.session("SETUSERS", 3).syntax("table"), "For the node itself: takes over the primary's users."),
      row(CommandSpec.session("USERS", 2), "Returns the stored table of users."),
      row(CommandSpec.session("WRITER", 3).with(Trait.GRANTED_FOR_RESTORE).syntax("writer"),
          "Lets the node's own connection write to a standby. With RESTORE, lets a connection work during a restore."),
      row(CommandSpec.session("YIELD", -5).checking(Subject.ALL_KEYS).syntax("addresses user password [TLS] [DRYRUN]"),
          "Stops writes, if the standby at these addresses has begun a switchover.")))
      .doc(SERVER, "VertiKV", "Depends on subcommand.",
          "A container for the commands between a standby and its primary.");

  private StandbyCommands() {}

  private static CommandSpec row(CommandSpec command, String summary) {
    return command.with(Flag.ADMIN, Flag.NOSCRIPT, Flag.NO_MULTI, Flag.SKIP_SLOWLOG).with(Trait.GRANTED_ONLY_AS_ADMIN)
        .doc(SERVER, "VertiKV", "O(N) with N regions, nodes or users", summary);
  }

  public static Map<String, SessionCommand> code(Supplier<ClusterMap> cluster) {
    return Map.of("STANDBY|HELP", HELP, "STANDBY|NODES",
        (_, args) -> nodes(cluster.get(), hasTls(args, 2, args.count())),
        "STANDBY|SETUSERS", StandbyCommands::setUsers, "STANDBY|USERS", StandbyCommands::users,
        "STANDBY|WRITER", StandbyCommands::writer, "STANDBY|YIELD", StandbyCommands::yieldTo);
  }

  private static boolean hasTls(Args args, int at, int end) {
    if (end > at + 1 || (end > at && !args.is(at, "TLS"))) throw CommandError.SYNTAX;
    return end > at;
  }

  private static RespReply get(Tx tx, Args args) {
    SharedSettings settings = tx.region().settings();
    return RespReply.array(RespReply.integer(settings.number()), RespReply.bulk(settings.content().array()));
  }

  /** It may be sent twice. */
  private static RespReply set(Tx tx, Args args) {
    if (args.count() > NUMBER_AT + 1) throw CommandError.SYNTAX;
    boolean hasNumber = args.count() > NUMBER_AT;
    boolean isOfNode = args.writer() != WriteFence.CLIENTS && !WriteFence.isOfLocalRestore(args.writer());
    if (!isOfNode && !changesOnlyRestoreMark(args, hasNumber)) throw INTERNAL;
    DatabaseNumbers.confirmSettings(tx);
    if (!isOfNode) admitLocalRestore(tx, hasNumber);
    else if (args.writes(IncompleteCopy.OF_BACKUP)) admitRestoreJob(tx, args);
    WriteFence now = WriteFence.of(tx.region().settings());
    WriteFence next = new WriteFence(args.integer(3), Bytes.of(args.bytes(4)));
    if (now.equals(next)) return RespReply.OK;
    // The record comes back after each restore, and the number does not.
    if (!now.record().equals(Bytes.of(args.bytes(2)))
        || hasNumber && args.integer(NUMBER_AT) != tx.region().settings().number())
      throw new CommandError(ErrorKind.ROLE_CHANGED.text());
    DatabaseNumbers.settleFence(tx, next);
    return RespReply.OK;
  }

  /** A coordinator that was replaced must not take the fence again, and no job may take that of a standby or of another restore, or hide a full sync. */
  private static void admitRestoreJob(Tx tx, Args args) {
    JobRecordHead.requireClaim(tx, args.writer());
    IncompleteCopy copy = IncompleteCopy.of(tx.region().settings());
    if (copy == IncompleteCopy.OF_BACKUP && !isHeldByLocalRestore(tx)) return;
    if (!WriteFence.admits(tx, WriteFence.CLIENTS)) throw Errors.fencedOff(tx);
    if (copy != null) throw Errors.loading(copy);
  }

  private static boolean isHeldByLocalRestore(Tx tx) {
    return WriteFence.isOfLocalRestore(WriteFence.writerOf(tx.region().settings()));
  }

  /** Only a caller that names the number of the settings may replace the token of another such restore. */
  private static void admitLocalRestore(Tx tx, boolean hasNumber) {
    if (!WriteFence.admits(tx, WriteFence.CLIENTS) && !(hasNumber && isHeldByLocalRestore(tx)))
      throw Errors.fencedOff(tx);
    // The mark would hide that of a full sync.
    if (IncompleteCopy.of(tx.region().settings()) == IncompleteCopy.OF_MASTER)
      throw Errors.loading(IncompleteCopy.OF_MASTER);
  }

  /** A token comes only with the mark, which tells clients and operators why writes are refused. */
  private static boolean changesOnlyRestoreMark(Args args, boolean hasNumber) {
    if (!args.writes(IncompleteCopy.OF_BACKUP)) return false;
    long writer = args.integer(3);
    String role = new String(args.bytes(2), StandardCharsets.UTF_8);
    String next = new String(args.bytes(4), StandardCharsets.UTF_8);
    if (next.equals(RestoreMark.addedTo(role)))
      return writer == WriteFence.CLIENTS || hasNumber && WriteFence.isOfLocalRestore(writer);
    return writer == WriteFence.CLIENTS && role.endsWith("}") && next.equals(RestoreMark.removedFrom(role));
  }

  private static RespReply nodes(ClusterMap cluster, boolean tls) {
    return RespReply
        .array(cluster.nodes().stream().map(node -> RespReply.bulk(node.host() + ":" + node.port(tls))).toList());
  }

  private static RespReply restorer(Session session) {
    if (!session.frontEnd().supports(Feature.RESTORE_MARK)) throw Errors.UNKNOWN_TO_SOME;
    if (!session.login().user().usesSql() && !session.login().mayRestore())
      throw new CommandError(ErrorKind.NO_PERMISSION, "the user has no permission for the keys of SQL");
    // The mark of a restore stops all clients, so it needs the rights with which a restore replaces their data.
    session.login().require("REPLAY", "restore");
    session.login().restores(true);
    return RespReply.OK;
  }

  private static RespReply writer(Session session, Args args) {
    if (args.is(2, "RESTORE")) return restorer(session);
    boolean isOfLocalRestore = session.login().restores() && WriteFence.isOfLocalRestore(args.integer(2))
        && session.frontEnd().supports(Feature.LOCAL_RESTORE_TOKENS);
    if (!session.isInternal() && !isOfLocalRestore) throw INTERNAL;
    session.login().writeAs(args.integer(2));
    return RespReply.OK;
  }

  /** This node's copy may lack a change that another node has acknowledged, so the record is read. */
  private static RespReply users(Session session, Args args) {
    session.login().require("ACL", "LIST");
    Access access = session.frontEnd().access();
    ReplyPromise answer = session.later();
    access.shared().refresh(session.loop(), failure -> answer
        .reply(failure == null ? RespReply.bulk(access.state().table().encode()) : RespReply.error(failure.text())));
    return SessionCommand.LATER;
  }

  private static RespReply setUsers(Session session, Args args) {
    if (!session.isInternal()) throw INTERNAL;
    Access access = session.frontEnd().access();
    UserTable ofPrimary = UserTable.decode(access.catalog(), args.bytes(2));
    ReplyPromise answer = session.later();
    access.shared().changeAs(session.login().writer(), table -> table.replacedBy(ofPrimary), session.loop(),
        failure -> answer.reply(failure == null ? RespReply.OK : RespReply.error(failure.text())));
    return SessionCommand.LATER;
  }

  private static RespReply yieldTo(Session session, Args args) {
    // The other cluster will define the users of this one.
    session.login().require("ACL", "SETUSER");
    boolean dryRun = args.count() > 5 && args.is(args.count() - 1, "DRYRUN");
    boolean tls = hasTls(args, 5, dryRun ? args.count() - 1 : args.count());
    return ReplicationCommands.later(session, done -> session.frontEnd().replication().yieldTo(args.text(2),
        new RedisReplication.MasterLogin(args.text(3), args.text(4)), tls, dryRun, done));
  }
}
