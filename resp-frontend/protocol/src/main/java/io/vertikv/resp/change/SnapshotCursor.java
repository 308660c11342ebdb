package io.vertikv.resp.change;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.HexFormat;

/**
 * Where a scan of a snapshot goes on; opaque for clients.
 *
 * @param rest     of the stored keys; its first row is the header of a value that is not complete
 * @param offset   of that value's next part, see {@link KeyPart}
 * @param position in that value, as its type says it
 */
public record SnapshotCursor(KeyRange rest, long offset, byte[] position) {
  public static SnapshotCursor at(KeyRange rest) { return new SnapshotCursor(rest, KeyPart.NEW, new byte[0]); }

  ByteWriter writeTo(ByteWriter out) {
    return out.sized(rest.start()).sized(rest.end()).varint(offset + 1).sized(position);
  }

  static SnapshotCursor readFrom(ByteReader in) {
    return new SnapshotCursor(new KeyRange(in.sized(), in.sized()), in.varint() - 1, in.sized());
  }

  /** As text, so that it can be typed. */
  public RespReply toReply() {
    return RespReply.bulk(HexFormat.of().formatHex(writeTo(new ByteWriter()).toByteArray()));
  }

  /** @param text of {@link #toReply}; 0: all keys */
  public static SnapshotCursor parse(String text) {
    try {
      return text.equals("0") ? at(KeyRange.ALL) : readFrom(new ByteReader(HexFormat.of().parseHex(text)));
    } catch (IllegalArgumentException | MalformedBytes malformed) {
      throw new CommandError("ERR invalid cursor");
    }
  }
}
