package io.vertikv.resp.protocol;

import io.netty.buffer.ByteBuf;
import io.vertikv.redis.reply.RespReply;
import java.util.ArrayDeque;
import java.util.List;

/** A long reply on its way out: written part by part, as its client takes it. */
public final class LongReply {
  private static final int CRLF = '\r' << 8 | '\n';

  private static final class Items {
    final List<RespReply> all;
    final boolean inPairs;
    int next;

    Items(List<RespReply> all, boolean inPairs) {
      this.all = all;
      this.inPairs = inPairs;
    }
  }

  private final int version;
  private final ArrayDeque<Items> open = new ArrayDeque<>();
  /** A string of which a part was written; null: none. */
  private RespReply.Bulk cut;
  private int written;
  /** False: a later page continues the string that is cut, or its bytes are already encoded. */
  private boolean endsString = true;
  /** The head of a streamed reply that is yet to be written; 0: none. */
  private char headType;
  private long headCount;

  /** @param version of the protocol, 2 or 3 */
  public LongReply(RespReply reply, int version) {
    this.version = version;
    open.push(new Items(List.of(reply), false));
  }

  /**
   * One page of a streamed reply.
   *
   * @param page   some bytes of a string, or some items of an array, map, set or pairs
   * @param length of the whole reply, in bytes or items, where a pair is two
   */
  public LongReply(RespReply page, int version, long length, boolean first, boolean last) {
    this.version = version;
    boolean pairs = version == 3 && (page instanceof RespReply.MapOf || page instanceof RespReply.Pairs);
    headCount = pairs ? length / 2 : length;
    char type = switch (page) {
      case RespReply.Bulk bulk -> {
        cut = bulk;
        endsString = last;
        yield '$';
      }
      case RespReply.Array(List<RespReply> all) -> resume('*', all, false);
      case RespReply.SetOf(List<RespReply> all) -> resume('~', all, false);
      case RespReply.MapOf(List<RespReply> all) -> resume('%', all, false);
      case RespReply.Pairs(List<RespReply> all) -> resume('*', all, pairs);
      default -> throw new IllegalArgumentException("not a page: " + page);
    };
    if (first) headType = type;
  }

  private char resume(char typeInResp3, List<RespReply> all, boolean inPairs) {
    open.push(new Items(all, inPairs));
    return version == 3 ? typeInResp3 : '*';
  }

  /** Writes on until the buffer has so many bytes, or a few more. True: that was all. */
  public boolean writeTo(ByteBuf out, int bytes) {
    if (headType != 0) RespEncoder.head(headType, headCount, out);
    headType = 0;
    while (out.readableBytes() < bytes) {
      if (cut != null) goOn(out, bytes);
      else if (open.isEmpty()) return true;
      else if (open.peek().next == open.peek().all.size()) open.pop();
      else write(open.peek(), out, bytes);
    }
    return false;
  }

  private void write(Items items, ByteBuf out, int bytes) {
    if (items.inPairs && items.next % 2 == 0) RespEncoder.head('*', 2, out);
    RespReply next = items.all.get(items.next++);
    switch (next) {
      case RespReply.Bulk bulk when bulk.length() > bytes - out.readableBytes() -> {
        RespEncoder.head('$', bulk.length(), out);
        cut = bulk;
        written = 0;
        endsString = true;
      }
      case RespReply.Encoded(byte[] all) when all.length > bytes - out.readableBytes() -> {
        cut = new RespReply.Bulk(all, 0, all.length);
        written = 0;
        endsString = false;
      }
      case RespReply.Array(List<RespReply> all) -> open('*', all.size(), all, false, out);
      case RespReply.SetOf(List<RespReply> all) -> open(version == 3 ? '~' : '*', all.size(), all, false, out);
      case RespReply.MapOf(List<RespReply> all) when version == 3 -> open('%', all.size() / 2, all, false, out);
      case RespReply.MapOf(List<RespReply> all) -> open('*', all.size(), all, false, out);
      case RespReply.Pairs(List<RespReply> all) when version == 3 -> open('*', all.size() / 2, all, true, out);
      case RespReply.Pairs(List<RespReply> all) -> open('*', all.size(), all, false, out);
      case RespReply.Rows(List<RespReply> all) ->
        open(version == 3 ? '%' : '*', all.size() / 2, all, version == 2, out);
      case RespReply.ByProtocol either -> open.push(new Items(List.of(either.in(version)), false));
      default -> RespEncoder.write(next, version, out);
    }
  }

  private void open(char type, int count, List<RespReply> all, boolean inPairs, ByteBuf out) {
    RespEncoder.head(type, count, out);
    open.push(new Items(all, inPairs));
  }

  private void goOn(ByteBuf out, int bytes) {
    int now = Math.min(cut.length() - written, bytes - out.readableBytes());
    out.writeBytes(cut.array(), cut.offset() + written, now);
    written += now;
    if (written < cut.length()) return;
    if (endsString) out.writeShort(CRLF);
    cut = null;
  }
}
