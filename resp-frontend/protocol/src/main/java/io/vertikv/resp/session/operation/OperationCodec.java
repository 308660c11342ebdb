package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Caller;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.type.Key;
import io.vertikv.resp.session.client.WatchedKey;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommands;
import io.vertikv.resp.table.MultiBlock.Queued;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What a front end asks of the leader on another node. Databases are the numbers that clients say: what is stored behind them
 * is known where the operation runs.
 *
 * <pre>
 * version u8 = 1 | kind u8 | body
 * kind: 1 command   command
 *       2 block     count varint | watched*  |  count varint | command*
 *       3 watch     count varint | key*
 *       4 share     from sized | command
 *       5 share     from sized | database varint ({@link ShareRun}) | command, whose db is the stored one
 *       6 wait      waited nanos varint | position of the key that it only tells of varint, 0: runs the command | command ({@link WaitRun})
 *       7 first look  command, of a relative wait; its outcome is followed by count varint | word sized*
 *       8 visit     see {@link TaskRun}
 *       9, 10     as 1 and 2, of a client that caches: the outcome of each script names the keys that it has read
 *       11 monitored  kind u8 (1, 2, 9 or 10) | body: the outcome of each script ends with its calls ({@link ScriptTrail})
 *       12 traced   trace id 2 × u64 | span id u64 | an operation of another kind, from its version on
 *       13 share    from sized | as of ts u64 | command
 *       14 page     see {@link PageRun}
 *       16, 17    of version 1.0.0: as 6 for one key, and an operation without effect
 *       20 untouched  an operation of a client with NO-TOUCH, from its version on; inside 12
 *       21 passed   db varint | [caller, as in a command] | count varint | (gap varint | length varint)* | bytes
 *                   the client's bytes from the name to the last argument; a gap precedes its argument
 *       22 counted  an operation from its version on; inside 20. The outcome of each script ends with the number of its calls
 *       23 audited  an operation, from its version on, whose scripts list their audited calls ({@link ScriptTrail}); inside 22
 *       24 reported  slow log's threshold in µs + 1 varint, 0: off | an operation, from its version on, whose scripts report; inside 23
 *       28 to 31  ticket, 16 bytes | as 6, for one key: the steps of a blocked client that takes turns ({@link WaitRun.Step})
 *       32 of client  client varint | an operation from its version on; inside 12. The client tracks keys
 *       33 flush    from sized | to sized | cuts the region u8 ({@link ShareRun.FlushedPart}) | command, whose db is the stored one
 * command: db varint | [0 | client sized | user sized | [0 | deadline u64]] | count varint | argument sized*      with a {@link Caller}
 * watched: key | stored db varint | commit_ts u64 | flags u8: 1 existed, 2 had expired, 4 since varint follows, 8 followed by its leader
 * key:     db varint | name sized
 * </pre>
 */
final class OperationCodec {
  static final int COMMAND = 1;
  static final int BLOCK = 2;
  static final int WATCH = 3;
  static final int SHARE = 4;
  static final int STORED_SHARE = 5;
  static final int WAIT = 6;
  static final int FIRST_LOOK = 7;
  static final int VISIT = 8;
  static final int TRACKED_COMMAND = 9;
  static final int TRACKED_BLOCK = 10;
  static final int MONITORED = 11;
  static final int TRACED = 12;
  static final int PAST_SHARE = 13;
  static final int PAGE = 14;
  static final int TIMED_PAGE = 15;
  static final int OLD_WAIT_FOR_TURN = 16;
  static final int OLD_PASS_TURN = 17;
  static final int UNTOUCHED = 20;
  static final int PASSED = 21;
  static final int COUNTED = 22;
  static final int AUDITED = 23;
  static final int REPORTED = 24;
  static final int WAIT_FOR_TURN = 28;
  static final int PROBE_FOR_TURN = 29;
  static final int USE_TURN = 30;
  static final int PASS_TURN = 31;
  static final int OF_CLIENT = 32;
  static final int FLUSH_SHARE = 33;

  /** With more arguments, RESP's own bytes could take a command past the limit of an operation. */
  static final int PASSED_ARGUMENTS_MAX = 1024;

  static final byte[] NO_HEAD = {};

  private static final int VERSION = 1;
  private static final int EXISTED = 1;
  private static final int EXPIRED = 2;
  private static final int SWAPPED = 4;
  private static final int FOLLOWED = 8;

  private OperationCodec() {}

  static ByteWriter begin(int kind, ByteWriter out) { return out.u8(VERSION).u8(kind); }

  static ByteWriter begin(int kind, boolean monitored, ByteWriter out) {
    return monitored ? begin(MONITORED, out).u8(kind) : begin(kind, out);
  }

  /** The kind. */
  static int begin(ByteReader in) {
    version(in);
    return in.u8();
  }

  /** What the run came to, as its bytes. */
  static byte[] outcome(Consumer<ByteWriter> writeOutcome) {
    return outcome(NO_HEAD, writeOutcome);
  }

  static byte[] outcome(byte[] head, Consumer<ByteWriter> writeOutcome) {
    ByteWriter out = new ByteWriter().raw(head).u8(VERSION);
    writeOutcome.accept(out);
    return out.toByteArray();
  }

  /** The same without a second copy, for an outcome that is mostly long strings. It is written twice. */
  static byte[] measuredOutcome(byte[] head, Consumer<ByteWriter> writeOutcome) {
    return ByteWriter.measured(out -> writeOutcome.accept(out.raw(head).u8(VERSION)));
  }

  /** The outcome of a first look. */
  static void write(CommandRun run, List<byte[]> lastWords, ByteWriter out) {
    run.writeOutcome(out);
    out.varint(lastWords.size());
    lastWords.forEach(out::sized);
  }

  /** Outcomes have the same version, since both belong to one operation. */
  static ByteReader outcome(ByteReader in) {
    version(in);
    return in;
  }

  /** @throws MalformedBytes if {@code readOutcome} leaves bytes unread */
  static void recall(byte[] outcome, Consumer<ByteReader> readOutcome) {
    ByteReader in = outcome(new ByteReader(outcome));
    readOutcome.accept(in);
    in.expectEnd();
  }

  private static void version(ByteReader in) {
    int version = in.u8();
    if (version != VERSION) throw new MalformedBytes("an operation of version " + version + ", not " + VERSION);
  }

  /** @param args not bound to what is stored */
  static void write(Args args, ByteWriter out) {
    writeSender(args, out).varint(args.count());
    for (int i = 0; i < args.count(); i++) {
      out.varint(args.length(i)).raw(args.buffer(), args.offset(i), args.length(i));
    }
  }

  /**
   * Writes only where the arguments lie, so that neither node copies or parses them again.
   *
   * @return the bytes that must follow, which are part of the socket's
   */
  static Span pass(Args args, ByteWriter out) {
    writeSender(args, begin(PASSED, out)).varint(args.count());
    int end = args.offset(0);
    for (int i = 0; i < args.count(); i++) {
      out.varint(args.offset(i) - end).varint(args.length(i));
      end = args.offset(i) + args.length(i);
    }
    return new Span().of(args.buffer(), args.offset(0), end - args.offset(0));
  }

  private static ByteWriter writeSender(Args args, ByteWriter out) {
    out.varint(args.db());
    Caller caller = args.caller();
    if (caller == null) return out;
    out.u8(0).sized(caller.client().getBytes(StandardCharsets.UTF_8)).sized(caller.encoded());
    return caller.deadline() == 0 ? out : out.u8(0).u64(caller.deadline());
  }

  /** The command with its route. Its arguments are not copied. */
  static Queued command(ByteReader in, BoundCommands routes) {
    Args args = args(in);
    return new Queued(route(args, routes), args);
  }

  /** The same for what {@link #pass} has written, with the bytes that follow it. */
  static Queued passedCommand(ByteReader in, BoundCommands routes) {
    Args args = args(in, OperationCodec::findPassed);
    return new Queued(route(args, routes), args);
  }

  /** They are not copied. */
  static Args args(ByteReader in) {
    return args(in, OperationCodec::findSized);
  }

  /** @param finder fills in the bounds of the arguments, and returns the array that they are in */
  private static Args args(ByteReader in, BiFunction<ByteReader, int[], byte[]> finder) {
    int db = number(in);
    int count = in.count();
    Caller caller = count > 0 ? null : new Caller(new String(in.sized(), StandardCharsets.UTF_8), in.sized());
    if (caller != null) count = in.count();
    if (count == 0) {
      caller = Caller.withDeadline(caller, in.u64());
      count = in.count();
    }
    if (count == 0) throw new MalformedBytes("a command without a name");
    int[] bounds = new int[2 * count];
    return new Args(finder.apply(in, bounds), bounds, count, db).by(caller);
  }

  private static byte[] findSized(ByteReader in, int[] bounds) {
    Span span = new Span();
    for (int i = 0; i < bounds.length; i += 2) {
      in.sized(span);
      bounds[i] = span.at();
      bounds[i + 1] = span.at() + span.length();
    }
    return span.bytes();
  }

  private static byte[] findPassed(ByteReader in, int[] bounds) {
    int end = 0;
    for (int i = 0; i < bounds.length; i++) {
      int step = in.count();
      if (step > in.remaining() - end) throw new MalformedBytes("an argument ends after its command");
      end += step;
      bounds[i] = end;
    }
    Span bytes = in.raw(end, new Span());
    for (int i = 0; i < bounds.length; i++) bounds[i] += bytes.at();
    return bytes.bytes();
  }

  private static BoundCommand route(Args args, BoundCommands routes) {
    BoundCommand route = routes.resolve(args);
    if (route == null || route.handler == null && !route.publishes || !route.command.accepts(args.count())) {
      throw new MalformedBytes("not a command on data: " + Errors.shown(args, 0, 64));
    }
    return route;
  }

  static void write(WatchedKey watched, ByteWriter out) {
    write(watched.named(), out);
    int flags = (watched.existed() ? EXISTED : 0) | (watched.expired() ? EXPIRED : 0)
        | (watched.since() != 0 ? SWAPPED : 0) | (watched.followed() ? FOLLOWED : 0);
    out.varint(watched.stored()).u64(watched.version().commitTs()).u8(flags);
    if (watched.since() != 0) out.varint(watched.since());
  }

  static WatchedKey watched(ByteReader in) {
    Key named = key(in);
    int stored = number(in);
    long commitTs = in.u64();
    int flags = in.u8();
    long since = (flags & SWAPPED) != 0 ? in.varint() : 0;
    return new WatchedKey(named, stored, since, () -> commitTs, (flags & EXISTED) != 0, (flags & EXPIRED) != 0,
        (flags & FOLLOWED) != 0);
  }

  static void write(Key named, ByteWriter out) { out.varint(named.db()).sized(named.name()); }

  static Key key(ByteReader in) { return new Key(number(in), in.sized()); }

  /** Each element takes a byte at least, so a count that lies is found before there is memory for it. */
  static <T> List<T> all(ByteReader in, Function<ByteReader, T> each) {
    int count = in.count();
    List<T> all = new ArrayList<>(count);
    for (int i = 0; i < count; i++) all.add(each.apply(in));
    return all;
  }

  /** Of a database. */
  private static int number(ByteReader in) {
    long number = in.varint();
    if (number < 0 || number > Integer.MAX_VALUE) throw new MalformedBytes("no database: " + number);
    return (int) number;
  }
}
