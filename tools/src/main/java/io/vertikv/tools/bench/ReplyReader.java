package io.vertikv.tools.bench;

import io.vertikv.client.resp.ReplyDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Counts whole replies in a stream of RESP2 or RESP3, whatever the pieces it comes in, and keeps nothing of them but the
 * first error. Pushes come between replies and do not count.
 */
final class ReplyReader implements ReplyDecoder.Builder<Void, ReplyReader.ReplyBroken> {
  private static final ReplyDecoder.Limits LIMITS = new ReplyDecoder.Limits(ReplyDecoder.RESP3, 64 << 10, 1L << 40,
      64 << 10);
  private static final int ERROR_CHARS_MAX = 200;

  private final ReplyDecoder<Void, ReplyBroken> decoder = new ReplyDecoder<>(LIMITS, this);
  private String firstError = "";
  private final int repliesEach;
  private int each = 1;
  private int whole;
  private long replies;
  private long errors;
  /** Bytes of a string that are still to come. */
  private long skip;

  /** A request that consists of several commands gets so many replies, which count as one. */
  ReplyReader(int repliesEach) {
    this.repliesEach = repliesEach;
  }

  long replies() { return replies; }

  long errors() { return errors; }

  /** Empty: there was none. */
  String firstError() { return firstError; }

  /** The greeting has been answered; what comes now are replies to requests. */
  void requestsBegin() {
    each = repliesEach;
  }

  void read(byte[] bytes, int length) {
    int at = 0;
    while (at < length) {
      if (skip > 0) {
        int step = (int) Math.min(skip, length - at);
        skip -= step;
        at += step;
      } else if (decoder.accept(bytes[at++] & 0xff) && !decoder.isPush() && ++whole == each) {
        whole = 0;
        replies++;
      }
    }
  }

  @Override
  public Void line(char kind, byte[] text, int length) {
    if (kind == '-' && errors++ == 0)
      firstError = new String(text, 0, Math.min(length, ERROR_CHARS_MAX), StandardCharsets.ISO_8859_1);
    return null;
  }

  @Override
  public Void number(char kind, long number) { return null; }

  @Override
  public Void string(char kind, long length) {
    if (kind == '!' && errors++ == 0) firstError = "bulk error";
    skip = length;
    return null;
  }

  @Override
  public Void aggregate(char kind, List<Void> items) { return null; }

  @Override
  public ReplyBroken malformed(ReplyDecoder.Fault fault, long detail) {
    return new ReplyBroken(switch (fault) {
      case KIND -> detail == '\n'
          ? "an empty line where a reply must begin"
          : "no reply begins with byte " + (byte) detail + " (" + (char) detail + ")";
      case LINE_TOO_LONG -> "a line of over " + LIMITS.lineBytesMax() + " bytes";
      case LENGTH -> "a length of " + detail;
      case TOO_DEEP -> "a reply nests deeper than " + LIMITS.depthMax();
      case NUMBER, STRING_END -> "a number or a string that does not end with CR LF";
    });
  }

  /** What came is not RESP. */
  static final class ReplyBroken extends RuntimeException {
    private static final long serialVersionUID = 1;

    ReplyBroken(String what) { super("the server's answer is not RESP: " + what); }
  }
}
