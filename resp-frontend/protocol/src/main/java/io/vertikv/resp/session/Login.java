package io.vertikv.resp.session;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Caller;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.keyspace.KeySpace;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.Access;
import io.vertikv.resp.acl.AuditLog;
import io.vertikv.resp.acl.CommandAudit;
import io.vertikv.resp.acl.Denial;
import io.vertikv.resp.acl.RuleText;
import io.vertikv.resp.acl.SqlTickets;
import io.vertikv.resp.acl.User;
import io.vertikv.resp.limit.UserBudget;
import io.vertikv.resp.pubsub.ChannelKind;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.client.Subscriptions;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Who a connection is. It follows changes of its user before each command; on its session's loop. */
public final class Login {
  public static final CommandError LOADING = new CommandError(ErrorKind.LOADING,
      "This node has not received the users of the cluster yet");
  private static final CommandError WRONG_PASSWORD = new CommandError(
      "WRONGPASS invalid username-password pair or user is disabled.");
  public static final String PROTECTED = "DENIED VertiKV is running in protected mode because the default user has no password: only clients "
      + "on its own machine are served. To accept other clients, do one of these: 1) Start it with a "
      + "password, server.requirepass. 2) From its machine, give the default user a password with 'ACL SETUSER "
      + "default >PASSWORD'; this applies to all nodes. 3) If only trusted clients can reach it, start it "
      + "with acl.protected-mode = false, or send 'CONFIG SET protected-mode no' from its machine.";

  private static final String NO_LONGER = ErrorKind.NO_PERMISSION.text(
      "ACLs rules changed between the moment the transaction was accumulated and the EXEC call. "
          + "This command is no longer allowed for the following reason: ");

  private final Session session;
  private final Access access;
  private Access.State seen;
  private User user;
  private boolean authenticated;
  /** See {@link User#widened}. */
  private boolean widened;
  private SqlClient sql;
  private long writer = WriteFence.CLIENTS;
  private boolean restores;
  private long writeDeadline;
  private Throttle.Role role = Throttle.Role.CLIENT;
  /** Null unless the user has limits. */
  private Throttle throttle;

  public Login(Session session, Access access) {
    this.session = session;
    this.access = access;
    seen = access.state();
    user = seen.byDefault();
  }

  /** At the start of the connection, or as soon as the users are known. */
  public void begin() {
    if (session.isInternal()) become(User.ofPassword(access.catalog(), ""), true);
    if (session.isInternal() || !isKnown()) return;
    reset();
    if (session.isLocal() || !access.turnsStrangersAway()) return;
    access.audit("denied", User.DEFAULT, session.peerAddress(), Map.of("reason", "protected-mode"));
    session.turnAway(RespReply.error(PROTECTED), CloseReason.PROTECTED_MODE);
  }

  /** As a new connection is. */
  public void reset() {
    become(seen.byDefault(), seen.byDefault().isOpen());
    role = Throttle.Role.CLIENT;
    limitBy(authenticated ? throttleFor(user, role) : null);
  }

  /** Null unless the user has limits. */
  public Throttle throttle() { return throttle; }

  private Throttle throttleFor(User next, Throttle.Role as) {
    UserBudget budget = seen.budgets().get(next.name());
    if (budget == null || session.isInternal() || session.isClosed()) return null;
    return throttle != null && throttle.isFor(budget, as) ? throttle : new Throttle(session, budget, as);
  }

  /** @param next null: no limits hold */
  void limitBy(Throttle next) {
    if (throttle != null && throttle != next) throttle.leave();
    throttle = next;
  }

  private void followLimits() {
    Throttle next = authenticated ? throttleFor(user, role) : null;
    if (next != null && next != throttle) next.join(true);
    limitBy(next);
  }

  private void become(User next, boolean proven) {
    standFor(null);
    widened = false;
    user = next;
    authenticated = proven;
    session.intake().decoder().trust(proven);
  }

  /** Takes up what has changed. False: the connection ends for it. */
  public boolean follow() {
    Access.State now = access.state();
    if (now == seen || session.isInternal()) return true;
    boolean wasKnown = isKnown();
    seen = now;
    if (!wasKnown) {
      begin();
      return !session.isClosing();
    }
    User next = now.user(user.name());
    if (next == null || next.since() != user.since() || !hearsOnlyAllowed(next)) {
      dismissSqlClient();
      if (session.isBlocked()) session.close(CloseReason.USER_CHANGED);
      else session.closeAfterReplies(CloseReason.USER_CHANGED);
      return false;
    }
    user = widened ? next.widened() : next;
    followLimits();
    if (sql != null) sql.follow(next);
    if (session.blocking() != null) session.blocking().checkAgain();
    return true;
  }

  private boolean hearsOnlyAllowed(User next) {
    Subscriptions subscriptions = session.state().subscriptions();
    if (subscriptions == null || next == user || next.isUnrestricted()) return true;
    return Stream.of(ChannelKind.values())
        .allMatch(kind -> subscriptions.all(kind).stream()
            .allMatch(name -> next.mayHear(name.array(), kind == ChannelKind.PATTERN)));
  }

  /** False: this node has yet to learn who the users are. */
  public boolean isKnown() { return seen.table() != null; }

  public boolean isAuthenticated() { return authenticated; }

  public User user() { return user; }

  public boolean isNamed(byte[] name) { return user.name().equals(RuleText.of(name)); }

  /** There is a user of the name. */
  public boolean knows(byte[] name) { return seen.user(RuleText.of(name)) != null; }

  public boolean defaultHasPassword() { return !seen.byDefault().needsNoPassword(); }

  /**
   * @param name null: the default user
   * @throws CommandError WRONGPASS; the connection stays who it was, unless it logs in blindly. Or the user has too many connections, and this one ends
   */
  public void authenticate(byte[] name, byte[] password) {
    String named = name == null ? User.DEFAULT : RuleText.of(name);
    SqlTickets.Holder holder = access.sqlTickets().holder(seen.user(named), password);
    if (holder == null) {
      User proven = access.authenticate(seen, named, password, attempt(session.isInExec()));
      boolean isForSql = proven != null && proven.usesSql() && SqlTickets.isTicket(RuleText.of(password));
      admit(proven, isForSql ? Throttle.Role.FOR_SQL : Throttle.Role.CLIENT);
    } else {
      admit(holder.widened() ? seen.user(named).widened() : seen.user(named),
          holder.own() ? Throttle.Role.FOR_OWN_SQL : Throttle.Role.FOR_SQL);
      widened = holder.widened();
    }
  }

  void authenticate(String name, Predicate<User> proof) {
    admit(access.authenticate(seen, name, proof, attempt(false)), Throttle.Role.CLIENT);
  }

  private void admit(User proven, Throttle.Role as) {
    // What follows would run as the default user, if that is open.
    if (proven == null && session.logsInBlindly()) authenticated = false;
    if (proven == null) throw WRONG_PASSWORD;
    Throttle next = throttleFor(proven, as);
    // A user that can lift the limit gets in to do so. Its other commands are refused.
    if (next != null && !next.join(false) && !access.mayChangeUsers(proven)) throw next.refuse();
    limitBy(next);
    role = as;
    become(proven, true);
  }

  /** Null if the connection stands for no client of SQL. */
  public SqlClient sql() { return sql; }

  /** @param client null: for none */
  public void standFor(SqlClient client) {
    if (sql != null) sql.close();
    sql = client;
  }

  /** True if the connection stands for a client of SQL, or reads and writes for one. */
  boolean worksForSql() {
    return sql != null || role != Throttle.Role.CLIENT;
  }

  boolean isSqlSession() { return sql != null && sql.isOpen(); }

  public void dismissSqlClient() { if (sql != null) sql.dismiss(); }

  /** As CLIENT LIST shows it. */
  public String peerAddress() {
    return sql == null ? session.peerAddress() : sql.peerAddress();
  }

  public String localAddress() { return sql == null ? session.localAddress() : sql.localAddress(); }

  /** Null: the user may. A refusal is noted. @param inBlock it is being queued, or its block is about to run */
  public CommandError refusal(BoundCommand command, Args args, boolean inBlock) {
    if (user.isUnrestricted() || isGrantedForRestore(command, args)) return null;
    String refusal = access.refusal(user, command, args, () -> attempt(inBlock));
    return refusal != null
        ? new CommandError(ErrorKind.NO_PERMISSION, refusal)
        : Access.patternRefusal(user, command, args);
  }

  /** STANDBY WRITER RESTORE makes a connection that of a restore. */
  private boolean isGrantedForRestore(BoundCommand command, Args args) {
    return command.is(CommandSpec.Trait.GRANTED_FOR_RESTORE)
        && (restores || args.is(1, "WRITER") && args.is(2, "RESTORE")) && mayRestore();
  }

  /** True if the user may run the administrative commands that every restore sends, and the cluster version lets those suffice. */
  public boolean mayRestore() {
    return session.frontEnd().supports(Feature.LOCAL_RESTORE_TOKENS)
        && Stream.of(argsOf("REPLAY", "restore"), argsOf("RETENTION", "CREATE"))
            .allMatch(args -> user.check(access.catalog().find(args), args) == null);
  }

  private static Args argsOf(String command, String subcommand) {
    return Args.of(0, Bytes.utf8(command).array(), Bytes.utf8(subcommand).array());
  }

  /** As {@link #refusal}, when a command that was queued is about to run. */
  public CommandError refusalInBlock(BoundCommand command, Args args) {
    CommandError refusal = refusal(command, args, true);
    Denial denial = refusal == null ? null : user.check(command, args);
    return denial == null ? refusal : new CommandError(NO_LONGER + denial.inGeneral());
  }

  /** Whether a transaction may lock the stored key: only one that the user may write. */
  public boolean mayLock(byte[] unit) {
    if (user.isUnrestricted()) return true;
    KeySpace space = KeySpaces.of(unit);
    byte[] name = space.nameOf(unit);
    return name != null && user.mayLock(name) && (!space.isOfSql(name) || user.mayUseRawKey(name));
  }

  /** The arguments, with the user's rules where the command calls others or finds its keys itself, and with the deadline of a write. */
  public Args sign(BoundCommand command, Args args) {
    return withDeadline(command, withCaller(command, args));
  }

  /** The arguments, with the connection's deadline if the command writes. */
  public Args withDeadline(BoundCommand command, Args args) {
    return writeDeadline == 0 || command.mode == Mode.READ
        ? args
        : args.by(Caller.withDeadline(args.caller(), writeDeadline));
  }

  private Args withCaller(BoundCommand command, Args args) {
    if (writer() != WriteFence.CLIENTS && !WriteFence.isOfLocalRestore(writer))
      return args.by(restores ? Caller.ofRestore(writer, true) : Caller.ofStandby(writer));
    if (session.isInternal() && user.isUnrestricted() && session.frontEnd().replication().isFollowing()
        && session.frontEnd().supports(Feature.FULL_SYNC_MARK))
      return args.by(Caller.FOLLOWER);
    // The caller must not replace one that restricts the user.
    if (restores && (user.usesSql() || session.frontEnd().supports(Feature.LOCAL_RESTORE_TOKENS))
        && !command.command.runsScript()
        && (user.isUnrestricted() || !command.is(CommandSpec.Trait.CHECKS_KEYS)))
      return args.by(Caller.ofRestore(writer(), user.usesSql()));
    if (user.isUnrestricted()) return args;
    return command.command.runsScript()
        ? args.by(new Caller(ClientInfo.of(session), user.permissions()))
        : user.confine(command, args);
  }

  /** The connection's token for the {@link WriteFence}. A restricted user has only that of its own restore: any other would replace its rules. */
  public long writer() {
    return user.isUnrestricted() || WriteFence.isOfLocalRestore(writer) ? writer : WriteFence.CLIENTS;
  }

  public void writeAs(long token) { writer = token; }

  /** See {@link Caller#deadline}. */
  public long writeDeadline() {
    return writeDeadline;
  }

  public void writeBefore(long deadline) { writeDeadline = deadline; }

  /** Whether the connection's session commands run although this copy is incomplete. */
  public boolean isServedDuring(IncompleteCopy copy) {
    return session.isInternal() || copy == IncompleteCopy.OF_BACKUP && restores;
  }

  /** True if the connection belongs to a restore, and so is served while that restore is unfinished. */
  public boolean restores() {
    return restores;
  }

  public void restores(boolean wanted) {
    restores = wanted;
    if (!wanted && WriteFence.isOfLocalRestore(writer)) writer = WriteFence.CLIENTS;
  }

  /** For a command that does as much as another one, which older rules may deny. @throws CommandError if the user may not run that */
  public void require(String command, String subcommand) {
    Args other = argsOf(command, subcommand);
    CommandError refusal = refusal(access.catalog().find(other), other, false);
    if (refusal != null) throw refusal;
  }

  /** For a command that starts now. Null: the audit log records neither it nor its calls. */
  public CommandAudit audit(BoundCommand command, boolean inBlock) {
    if (!command.audited && command.kind != BoundCommand.Kind.SCRIPT) return null;
    // Of the node's own commands only those on data matter, such as a flush that comes from a followed master.
    if (access.auditLog() == AuditLog.NONE || (session.isInternal() && command.handler == null)) return null;
    boolean uncommitted = command.handler != null && session.state().transaction() != null;
    Access.Attempt attempt = attempt(inBlock);
    return new CommandAudit(access, session.isInternal() ? "" : user.shownName(), attempt.client(),
        uncommitted ? "transaction" : attempt.context());
  }

  private Access.Attempt attempt(boolean inBlock) {
    return new Access.Attempt(inBlock ? "multi" : "toplevel",
        (sql == null ? "" : sql.peerAddress() + " via ") + session.peerAddress(), () -> ClientInfo.of(session),
        session.loop().wallMillis());
  }
}
