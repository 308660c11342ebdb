package io.vertikv.redis.reply;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** A command's answer, independent of the protocol version; the encoder knows how each one looks in RESP2 and RESP3. */
public sealed interface RespReply extends MaybeError {
  RespReply OK = new Simple("OK");
  RespReply QUEUED = new Simple("QUEUED");
  RespReply NIL = new Nil(false);
  /** The null that RESP2 writes as {@code *-1}: an EXEC that was aborted, a BLPOP that timed out. */
  RespReply NIL_ARRAY = new Nil(true);
  RespReply EMPTY_ARRAY = new Array(List.of());

  /** A status line: no CR or LF inside. */
  record Simple(String text) implements RespReply {}

  /** An error: starts with its code, as {@code WRONGTYPE Operation …}. */
  record Failure(String text) implements RespReply {
    public ErrorKind kind() { return ErrorKind.of(text); }
  }

  record Int(long value) implements RespReply {}

  /** A slice of an array that nobody changes any more. */
  record Bulk(byte[] array, int offset, int length) implements RespReply {}

  record Nil(boolean array) implements RespReply {}

  record Array(List<RespReply> items) implements RespReply {}

  /** Pairs, flat: key, value, key, value. RESP2 writes a flat array. */
  record MapOf(List<RespReply> flat) implements RespReply {}

  /** Pairs, flat, that are no map: RESP3 writes an array of arrays of two, RESP2 a flat array. */
  record Pairs(List<RespReply> flat) implements RespReply {}

  /** Pairs, flat, that RESP3 writes as a map and RESP2 as an array of arrays of two: XREAD. */
  record Rows(List<RespReply> flat) implements RespReply {}

  /** RESP2 writes an array. */
  record SetOf(List<RespReply> items) implements RespReply {}

  /** RESP2 writes a bulk string. */
  record Decimal(double value) implements RespReply {}

  /** A {@link Decimal} with just these digits: a coordinate. */
  record Digits(String text) implements RespReply {}

  /** RESP2 writes 1 or 0. */
  record Bool(boolean value) implements RespReply {}

  /** RESP2 writes a bulk string. */
  record BigNumber(String digits) implements RespReply {}

  /** Text with a three-letter format ("txt", "mkd"). RESP2 writes a bulk string. */
  record Verbatim(String format, byte[] text) implements RespReply {}

  /** Out-of-band data; RESP2 writes an array. */
  record Push(List<RespReply> items) implements RespReply {}

  /** A reply with pairs, flat, that tell about it; RESP2 writes the reply alone. */
  record Attributed(List<RespReply> attributes, RespReply reply) implements RespReply {}

  /** One of two replies, where the protocols differ in more than the encoding. */
  record ByProtocol(RespReply resp2, RespReply resp3) implements RespReply {
    public RespReply in(int version) { return version == 3 ? resp3 : resp2; }
  }

  /** Out-of-band data that goes out before a reply. */
  record After(Push push, RespReply reply) implements RespReply {}

  /** What one command answers with one reply after the other, in an array too: SUBSCRIBE. */
  record Several(List<RespReply> replies) implements RespReply {}

  /** A reply as its client will get it, which takes a fraction of the heap that its objects would. */
  record Encoded(byte[] bytes) implements RespReply {}

  static RespReply integer(long value) {
    return value >= 0 && value < Integers.CACHED ? Integers.SMALL[(int) value] : new Int(value);
  }

  static RespReply bulk(byte[] bytes) { return bytes == null ? NIL : new Bulk(bytes, 0, bytes.length); }

  static RespReply bulk(String text) { return bulk(text.getBytes(StandardCharsets.UTF_8)); }

  /** Text for people, as of INFO. */
  static RespReply verbatim(String text) {
    return new Verbatim("txt", text.getBytes(StandardCharsets.UTF_8));
  }

  static RespReply simple(String text) { return new Simple(text); }

  static RespReply error(String text) { return new Failure(text); }

  static RespReply decimal(double value) { return new Decimal(value); }

  static RespReply array(List<RespReply> items) { return items.isEmpty() ? EMPTY_ARRAY : new Array(items); }

  static RespReply array(RespReply... items) { return new Array(List.of(items)); }

  static RespReply map(List<RespReply> flat) { return new MapOf(flat); }

  static RespReply pairs(List<RespReply> flat) { return flat.isEmpty() ? EMPTY_ARRAY : new Pairs(flat); }

  static RespReply set(List<RespReply> items) { return new SetOf(items); }

  /** Small integers are most of what writes answer. */
  final class Integers {
    private static final int CACHED = 1024;
    private static final RespReply[] SMALL = new RespReply[CACHED];

    static {
      for (int i = 0; i < CACHED; i++) SMALL[i] = new Int(i);
    }

    private Integers() {}
  }
}
