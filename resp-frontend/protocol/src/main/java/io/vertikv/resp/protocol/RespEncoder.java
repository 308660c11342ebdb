package io.vertikv.resp.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Writes replies as RESP2 or RESP3. Stateless; works on any buffer that grows. Heads of up to three digits, which is nearly
 * all of them, are put together in a register and written at once.
 */
public final class RespEncoder {
  private static final int CRLF = '\r' << 8 | '\n';
  private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.ISO_8859_1);
  private static final byte[] NIL_2 = "$-1\r\n".getBytes(StandardCharsets.ISO_8859_1);
  private static final byte[] NIL_ARRAY_2 = "*-1\r\n".getBytes(StandardCharsets.ISO_8859_1);
  private static final byte[] NIL_3 = "_\r\n".getBytes(StandardCharsets.ISO_8859_1);
  private static final int NUMBER_CHARS_MAX = 20;
  /** A head with its line end, or a double with its own: longer than any of them. */
  private static final long HEAD_MAX = 40;
  /** {@code $999\r\n} and the line end behind the bytes: there may be millions of them in a reply. */
  private static final long SHORT_BULK_HEAD = 8;
  /** {@code *2\r\n} */
  private static final long PAIR_HEAD = 4;

  private RespEncoder() {}

  /** @param version 2 or 3 */
  public static void write(RespReply reply, int version, ByteBuf out) {
    switch (reply) {
      case RespReply.Bulk(byte[] array, int offset, int length) -> bulk(array, offset, length, out);
      case RespReply.Simple(String text) -> {
        if (reply == RespReply.OK) out.writeBytes(OK);
        else line('+', text, out);
      }
      case RespReply.Int(long value) -> head(':', value, out);
      case RespReply.Nil(boolean array) -> out.writeBytes(version == 3 ? NIL_3 : array ? NIL_ARRAY_2 : NIL_2);
      case RespReply.Failure(String text) -> line('-', text, out);
      case RespReply.Array(List<RespReply> items) -> items('*', items.size(), items, version, out);
      case RespReply.MapOf(List<RespReply> flat) ->
        items(version == 3 ? '%' : '*', version == 3 ? flat.size() / 2 : flat.size(),
            flat, version, out);
      case RespReply.Pairs(List<RespReply> flat) -> {
        if (version == 3) pairs(flat, version, out);
        else items('*', flat.size(), flat, version, out);
      }
      case RespReply.Rows(List<RespReply> flat) -> {
        if (version == 3) items('%', flat.size() / 2, flat, version, out);
        else pairs(flat, version, out);
      }
      case RespReply.SetOf(List<RespReply> items) -> items(version == 3 ? '~' : '*', items.size(), items, version, out);
      case RespReply.Push(List<RespReply> items) -> items(version == 3 ? '>' : '*', items.size(), items, version, out);
      case RespReply.Decimal(double value) -> decimal(Numbers.text(value), version, out);
      case RespReply.Digits(String text) -> decimal(text, version, out);
      case RespReply.Bool(boolean value) -> {
        if (version == 3) line('#', value ? "t" : "f", out);
        else head(':', value ? 1 : 0, out);
      }
      case RespReply.BigNumber(String digits) -> {
        if (version == 3) line('(', digits, out);
        else bulk(digits, out);
      }
      case RespReply.Verbatim(String format, byte[] text) -> verbatim(format, text, version, out);
      case RespReply.Attributed(List<RespReply> attributes, RespReply about) -> {
        if (version == 3) items('|', attributes.size() / 2, attributes, version, out);
        write(about, version, out);
      }
      case RespReply.After(RespReply.Push push, RespReply then) -> {
        write(push, version, out);
        write(then, version, out);
      }
      case RespReply.ByProtocol either -> write(either.in(version), version, out);
      case RespReply.Encoded(byte[] bytes) -> out.writeBytes(bytes);
      case RespReply.Several(List<RespReply> replies) -> {
        for (int i = 0, n = replies.size(); i < n; i++) write(replies.get(i), version, out);
      }
    }
  }

  /** For a worker that makes the items of a long reply. @param version that of the client */
  public static RespReply.Encoded encoded(RespReply reply, int version) {
    ByteBuf out = Unpooled.buffer();
    try {
      write(reply, version, out);
      return new RespReply.Encoded(ByteBufUtil.getBytes(out));
    } finally {
      out.release();
    }
  }

  /** The number of a push's items; its type, by which the protocols differ, stands before it. */
  public static void beginPush(int items, ByteBuf out) {
    ByteBufUtil.writeAscii(out, Integer.toString(items));
    out.writeShort(CRLF);
  }

  private static void items(char type, int count, List<RespReply> items, int version, ByteBuf out) {
    head(type, count, out);
    for (int i = 0, n = items.size(); i < n; i++) write(items.get(i), version, out);
  }

  private static void pairs(List<RespReply> flat, int version, ByteBuf out) {
    head('*', flat.size() / 2, out);
    for (int i = 0; i < flat.size(); i += 2) items('*', 2, flat.subList(i, i + 2), version, out);
  }

  private static void decimal(String text, int version, ByteBuf out) {
    if (version == 3) line(',', text, out);
    else bulk(text, out);
  }

  private static void verbatim(String format, byte[] text, int version, ByteBuf out) {
    if (version == 2) {
      bulk(text, 0, text.length, out);
      return;
    }
    head('=', text.length + 4L, out);
    ByteBufUtil.writeAscii(out, format);
    out.writeByte(':').writeBytes(text).writeShort(CRLF);
  }

  private static void bulk(byte[] array, int offset, int length, ByteBuf out) {
    out.ensureWritable(length + NUMBER_CHARS_MAX + 5);
    head('$', length, out);
    out.writeBytes(array, offset, length).writeShort(CRLF);
  }

  private static void bulk(String text, ByteBuf out) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    bulk(bytes, 0, bytes.length, out);
  }

  /** One line; CR and LF in it would split the reply, so they become spaces. */
  private static void line(char type, String text, ByteBuf out) {
    out.writeByte(type);
    String safe = text.indexOf('\r') < 0 && text.indexOf('\n') < 0 ? text : text.replace('\r', ' ').replace('\n', ' ');
    ByteBufUtil.writeUtf8(out, safe);
    out.writeShort(CRLF);
  }

  static void head(char type, long value, ByteBuf out) {
    if (value < 0 || value > 999) {
      out.writeByte(type);
      ByteBufUtil.writeAscii(out, Long.toString(value));
      out.writeShort(CRLF);
    } else if (value < 10) {
      out.writeInt(type << 24 | digit((int) value) << 16 | CRLF);
    } else if (value < 100) {
      out.writeInt(type << 24 | digit((int) value / 10) << 16 | digit((int) value % 10) << 8 | '\r');
      out.writeByte('\n');
    } else {
      int v = (int) value;
      out.writeInt(type << 24 | digit(v / 100) << 16 | digit(v / 10 % 10) << 8 | digit(v % 10));
      out.writeShort(CRLF);
    }
  }

  private static int digit(int value) { return '0' + value; }

  /**
   * Bytes that the reply will take, no less and a few more; stops counting above the limit. Asked before an aggregate is
   * written: it may repeat one value often enough to exceed any memory.
   */
  public static long lengthUpTo(RespReply reply, long limit) {
    return switch (reply) {
      case RespReply.Bulk bulk -> bulk.length() + (bulk.length() <= 999 ? SHORT_BULK_HEAD : HEAD_MAX);
      case RespReply.Verbatim verbatim -> verbatim.text().length + HEAD_MAX;
      case RespReply.Simple(String text) -> 3L * text.length() + HEAD_MAX;
      case RespReply.Failure(String text) -> 3L * text.length() + HEAD_MAX;
      case RespReply.BigNumber(String digits) -> digits.length() + HEAD_MAX;
      case RespReply.Array(List<RespReply> items) -> lengthUpTo(items, limit);
      case RespReply.MapOf(List<RespReply> items) -> lengthUpTo(items, limit);
      case RespReply.Pairs(List<RespReply> items) -> lengthUpTo(items, limit) + items.size() / 2 * PAIR_HEAD;
      case RespReply.Rows(List<RespReply> items) -> lengthUpTo(items, limit) + items.size() / 2 * PAIR_HEAD;
      case RespReply.Digits(String text) -> text.length() + HEAD_MAX;
      case RespReply.SetOf(List<RespReply> items) -> lengthUpTo(items, limit);
      case RespReply.Push(List<RespReply> items) -> lengthUpTo(items, limit);
      case RespReply.Attributed(List<RespReply> items, RespReply about) ->
        lengthUpTo(items, limit) + lengthUpTo(about, limit);
      case RespReply.After(RespReply.Push push, RespReply then) -> lengthUpTo(push, limit) + lengthUpTo(then, limit);
      case RespReply.ByProtocol(RespReply resp2, RespReply resp3) ->
        Math.max(lengthUpTo(resp2, limit), lengthUpTo(resp3, limit));
      case RespReply.Several(List<RespReply> replies) -> lengthUpTo(replies, limit);
      case RespReply.Encoded(byte[] bytes) -> bytes.length;
      case RespReply.Int _, RespReply.Nil _, RespReply.Decimal _, RespReply.Bool _ -> HEAD_MAX;
    };
  }

  private static long lengthUpTo(List<RespReply> items, long limit) {
    long bytes = HEAD_MAX;
    for (int i = 0, n = items.size(); i < n && bytes <= limit; i++) bytes += lengthUpTo(items.get(i), limit - bytes);
    return bytes;
  }
}
