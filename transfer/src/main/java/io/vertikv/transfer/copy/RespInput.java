package io.vertikv.transfer.copy;

import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.string.RedisString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads RESP2 from a server or a file. */
public final class RespInput {
  private static final int LINE_BYTES_MAX = 64 << 10;
  private static final int DEPTH_MAX = 8;

  private final ByteSource source;

  public RespInput(ByteSource source) { this.source = source; }

  public ByteSource source() { return source; }

  /** Up to a line feed, without it and a carriage return before it. */
  public String line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = source.next(); next != '\n'; next = source.next()) {
      if (line.size() == LINE_BYTES_MAX) throw malformed("a line without an end");
      if (next != '\r') line.write(next);
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  /** A master that prepares its data sends empty lines meanwhile. */
  public void skipEmptyLines() throws IOException {
    while (source.peek() == '\n' || source.peek() == '\r') source.next();
  }

  public RespReply reply() throws IOException { return reply(DEPTH_MAX); }

  /** @param depth how deeply arrays may nest */
  public RespReply reply(int depth) throws IOException {
    int kind = source.next();
    return switch (kind) {
      case '+' -> RespReply.simple(line());
      case '-' -> RespReply.error(line());
      case ':' -> RespReply.integer(number());
      case '$' -> RespReply.bulk(bulk());
      case '*' -> array(depth);
      default -> throw malformed("a reply of kind " + kind);
    };
  }

  private RespReply array(int depth) throws IOException {
    long count = number();
    if (count < 0) return RespReply.NIL_ARRAY;
    if (depth == 0) throw malformed("arrays that nest too deeply");
    List<RespReply> items = new ArrayList<>();
    while (items.size() < count) items.add(reply(depth - 1));
    return RespReply.array(items);
  }

  /** The words of one command; at least one. */
  public List<byte[]> command() throws IOException {
    long count = source.next() == '*' ? number() : 0;
    if (count < 1) throw malformed("no command");
    List<byte[]> words = new ArrayList<>();
    while (words.size() < count) {
      byte[] word = source.next() == '$' ? bulk() : null;
      if (word == null) throw malformed("no word of a command");
      words.add(word);
    }
    return words;
  }

  private byte[] bulk() throws IOException {
    long length = number();
    if (length < 0) return null;
    if (length > RedisString.BYTES_MAX) throw malformed("a string of " + length + " bytes");
    byte[] bytes = source.next((int) length);
    if (source.next() != '\r' || source.next() != '\n')
      throw malformed("a string that is longer than its declared length");
    return bytes;
  }

  private long number() throws IOException {
    boolean negative = source.peek() == '-' && source.next() == '-';
    long number = 0;
    for (int next = source.next(); next != '\r'; next = source.next()) {
      if (next < '0' || next > '9' || number > Long.MAX_VALUE / 10) throw malformed("no number that ends with CR LF");
      number = 10 * number + next - '0';
    }
    if (source.next() != '\n') throw malformed("no number that ends with CR LF");
    return negative ? -number : number;
  }

  private IOException malformed(String what) {
    return new StreamCorruptedException("at byte " + source.position() + " there is " + what);
  }
}
