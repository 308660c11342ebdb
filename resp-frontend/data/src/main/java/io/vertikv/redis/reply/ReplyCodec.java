package io.vertikv.redis.reply;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A reply between stores and in the log, whatever protocol its client speaks.
 *
 * <pre>
 * kind u8 | body
 * kind:  1 simple, 2 failure, 7 big number   text sized
 *        3 integer    u64                    4 bulk      sized
 *        5 nil        -                      6 nil array -
 *        8 decimal    u64, IEEE 754          9 false     -         10 true   -
 *       11 array, 12 map, 13 pairs, 14 set, 15 push     count varint | reply*
 *       16 verbatim   format sized | text sized
 *       17 attributed count varint | reply* | reply     18 after  push | reply
 *       19 rows       count varint | reply*             20 digits text sized
 *       21 by protocol   reply in RESP2 | reply in RESP3
 * sized: length varint | bytes; texts in UTF-8
 * </pre>
 *
 * It is part of records that begin with a version, so it has none of its own.
 */
public final class ReplyCodec {
  /** A reply may mirror a value of 128 levels, inside a few of its own. */
  public static final int DEPTH_MAX = 144;

  private static final int SIMPLE = 1;
  private static final int FAILURE = 2;
  private static final int INT = 3;
  private static final int BULK = 4;
  private static final int NIL = 5;
  private static final int NIL_ARRAY = 6;
  private static final int BIG_NUMBER = 7;
  private static final int DECIMAL = 8;
  private static final int FALSE = 9;
  private static final int TRUE = 10;
  private static final int ARRAY = 11;
  private static final int MAP = 12;
  private static final int PAIRS = 13;
  private static final int SET = 14;
  private static final int PUSH = 15;
  private static final int VERBATIM = 16;
  private static final int ATTRIBUTED = 17;
  private static final int AFTER = 18;
  private static final int ROWS = 19;
  private static final int DIGITS = 20;
  private static final int BY_PROTOCOL = 21;

  private ReplyCodec() {}

  public static void write(RespReply reply, ByteWriter out) { write(reply, out, DEPTH_MAX); }

  private static void write(RespReply reply, ByteWriter out, int depth) {
    if (depth == 0) throw new IllegalArgumentException("a reply nests deeper than " + DEPTH_MAX);
    switch (reply) {
      case RespReply.Simple(String text) -> text(out.u8(SIMPLE), text);
      case RespReply.Failure(String text) -> text(out.u8(FAILURE), text);
      case RespReply.Int(long value) -> out.u8(INT).u64(value);
      case RespReply.Bulk(byte[] array, int offset, int length) ->
        out.u8(BULK).varint(length).raw(array, offset, length);
      case RespReply.Nil(boolean array) -> out.u8(array ? NIL_ARRAY : NIL);
      case RespReply.BigNumber(String digits) -> text(out.u8(BIG_NUMBER), digits);
      case RespReply.Decimal(double value) -> out.u8(DECIMAL).u64(Double.doubleToRawLongBits(value));
      case RespReply.Bool(boolean value) -> out.u8(value ? TRUE : FALSE);
      case RespReply.Array(List<RespReply> items) -> all(items, out.u8(ARRAY), depth);
      case RespReply.MapOf(List<RespReply> flat) -> all(flat, out.u8(MAP), depth);
      case RespReply.Pairs(List<RespReply> flat) -> all(flat, out.u8(PAIRS), depth);
      case RespReply.Rows(List<RespReply> flat) -> all(flat, out.u8(ROWS), depth);
      case RespReply.Digits(String text) -> text(out.u8(DIGITS), text);
      case RespReply.SetOf(List<RespReply> items) -> all(items, out.u8(SET), depth);
      case RespReply.Push(List<RespReply> items) -> all(items, out.u8(PUSH), depth);
      case RespReply.Verbatim(String format, byte[] text) -> text(out.u8(VERBATIM), format).sized(text);
      case RespReply.Attributed(List<RespReply> attributes, RespReply of) -> {
        all(attributes, out.u8(ATTRIBUTED), depth);
        write(of, out, depth - 1);
      }
      case RespReply.After(RespReply.Push push, RespReply then) -> {
        write(push, out.u8(AFTER), depth - 1);
        write(then, out, depth - 1);
      }
      case RespReply.ByProtocol(RespReply resp2, RespReply resp3) -> {
        write(resp2, out.u8(BY_PROTOCOL), depth - 1);
        write(resp3, out, depth - 1);
      }
      case RespReply.Several _ -> throw new IllegalArgumentException("only the front end answers several times");
      case RespReply.Encoded _ -> throw new IllegalArgumentException("only the front end encodes replies");
    }
  }

  private static ByteWriter text(ByteWriter out, String text) {
    return out.sized(text.getBytes(StandardCharsets.UTF_8));
  }

  private static void all(List<RespReply> items, ByteWriter out, int depth) {
    out.varint(items.size());
    for (RespReply item : items) write(item, out, depth - 1);
  }

  /** @throws MalformedBytes when it is none that this version knows */
  public static RespReply read(ByteReader in) {
    return read(in, DEPTH_MAX, null);
  }

  /**
   * As {@link #read}, but strings are not copied, so the input must not change any more. Each item is an object, so this is for replies whose
   * number of items has a small limit.
   */
  public static RespReply readInPlace(ByteReader in) {
    return read(in, DEPTH_MAX, new Span());
  }

  /** @param place null: strings are copied */
  private static RespReply read(ByteReader in, int depth, Span place) {
    if (depth == 0) throw new MalformedBytes("a reply nests deeper than " + DEPTH_MAX);
    int kind = in.u8();
    return switch (kind) {
      case SIMPLE -> simple(in.text());
      case FAILURE -> RespReply.error(in.text());
      case INT -> RespReply.integer(in.u64());
      case BULK -> place == null ? RespReply.bulk(in.sized()) : bulk(in.sized(place));
      case NIL -> RespReply.NIL;
      case NIL_ARRAY -> RespReply.NIL_ARRAY;
      case BIG_NUMBER -> new RespReply.BigNumber(in.text());
      case DECIMAL -> RespReply.decimal(Double.longBitsToDouble(in.u64()));
      case FALSE -> new RespReply.Bool(false);
      case TRUE -> new RespReply.Bool(true);
      case ARRAY -> RespReply.array(all(in, depth, place));
      case MAP -> new RespReply.MapOf(all(in, depth, place));
      case PAIRS -> new RespReply.Pairs(all(in, depth, place));
      case ROWS -> new RespReply.Rows(all(in, depth, place));
      case DIGITS -> new RespReply.Digits(in.text());
      case SET -> new RespReply.SetOf(all(in, depth, place));
      case PUSH -> new RespReply.Push(all(in, depth, place));
      case VERBATIM -> new RespReply.Verbatim(in.text(), in.sized());
      case ATTRIBUTED -> new RespReply.Attributed(all(in, depth, place), read(in, depth - 1, place));
      case AFTER -> new RespReply.After(push(in, depth - 1, place), read(in, depth - 1, place));
      case BY_PROTOCOL -> new RespReply.ByProtocol(read(in, depth - 1, place), read(in, depth - 1, place));
      default -> throw new MalformedBytes("a reply of unknown kind " + kind);
    };
  }

  private static RespReply bulk(Span string) {
    return new RespReply.Bulk(string.bytes(), string.at(), string.length());
  }

  private static RespReply simple(String text) { return text.equals("OK") ? RespReply.OK : RespReply.simple(text); }

  private static RespReply.Push push(ByteReader in, int depth, Span place) {
    if (read(in, depth, place) instanceof RespReply.Push push) return push;
    throw new MalformedBytes("what goes out before a reply must be a push");
  }

  private static List<RespReply> all(ByteReader in, int depth, Span place) {
    int count = in.count();
    List<RespReply> items = place == null ? new ReplyItems(ReplyMeter.NONE) : new ArrayList<>();
    for (long i = 0; i < count; i++) items.add(read(in, depth - 1, place));
    return items;
  }
}
