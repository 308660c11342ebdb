package io.vertikv.resp.session.handler;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.UnitCondition.Kind;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.ordered.RawValue;
import io.vertikv.txn.ordered.SqlRange;
import io.vertikv.txn.region.OpenTransaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The form of SQL.LOGIN by which a commit of SQL states what its keys must hold, so that the open transaction need not read them.
 *
 * <pre>
 * SQL.LOGIN EXPECT (key state value lock)...    directly after BEGIN
 *
 * state: ABSENT; IS the value; PRESENT with any value; or ANY. A key that has a time to live is in none of these states
 * value: empty unless the state is IS
 * lock:  the name of a lock on the key's row, which no session may hold or wait for; 0: none
 * </pre>
 */
final class SqlExpectations {
  private static final int FIRST_KEY = 2;
  private static final int WORDS_PER_KEY = 4;
  private static final int KEYS_MAX = 256;
  private static final int BYTES_MAX = 1 << 20;
  private static final CommandError TOO_EARLY = new CommandError(
      "TRYAGAIN This request needs cluster version " + Feature.COMMIT_CONDITIONS.since() + ". Nothing was done.");
  private static final CommandError TOO_MUCH = new CommandError(
      "ERR EXPECT takes at most " + KEYS_MAX + " keys and " + BYTES_MAX + " bytes");
  private static final CommandError NOT_FIRST = new CommandError(
      "ERR EXPECT must be the first command of a serializable transaction");

  private enum State {
    ABSENT(Kind.ABSENT), IS(Kind.EQUAL), PRESENT(Kind.BEGINS_WITH), ANY(Kind.ABSENT_OR_BEGINS_WITH);

    private final Kind kind;

    State(Kind kind) { this.kind = kind; }
  }

  private SqlExpectations() {}

  /** A COMMIT that was sent behind refused expectations must not take effect. */
  static RespReply expect(Session session, Args args) {
    OpenTransaction open = session.state().transaction();
    if (open == null) throw Errors.NOT_OPEN;
    try {
      if (!session.frontEnd().supports(Feature.COMMIT_CONDITIONS)) throw TOO_EARLY;
      if (!open.assume(conditions(session, args))) throw NOT_FIRST;
    } catch (CommandError refusal) {
      session.state().spoil();
      throw refusal;
    }
    return RespReply.OK;
  }

  private static List<UnitCondition> conditions(Session session, Args args) {
    int words = args.count() - FIRST_KEY;
    if (words % WORDS_PER_KEY != 0) throw CommandError.SYNTAX;
    if (words / WORDS_PER_KEY > KEYS_MAX || args.totalBytes() > BYTES_MAX) throw TOO_MUCH;
    Map<Bytes, UnitCondition> byUnit = new LinkedHashMap<>();
    for (int at = FIRST_KEY; at < args.count(); at += WORDS_PER_KEY) {
      // The outcome of the commit shows what the key holds.
      SqlLockRequests.require(session, "RAW.MGET", args.bytes(at));
      UnitCondition condition = condition(args, at);
      if (byUnit.put(Bytes.of(condition.unit()), condition) != null) throw CommandError.SYNTAX;
    }
    return List.copyOf(byUnit.values());
  }

  /** All stored values without a time to live begin with the stored form of the empty value. */
  private static UnitCondition condition(Args args, int at) {
    byte[] key = args.bytes(at);
    State state = args.option(at + 1, State.values(), CommandError.SYNTAX);
    byte[] value = args.bytes(at + 2);
    if (!SqlRange.contains(key) || (state != State.IS && value.length > 0)) throw CommandError.SYNTAX;
    byte[] stored = state == State.ABSENT ? value : new RawValue(value, 0, value.length, 0).encode();
    return new UnitCondition(OrderedKeys.RAW.place(key), state.kind, stored, args.integer(at + 3));
  }
}
