package io.vertikv.redis.rdb;

import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.WriteCommand;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * A value, or a part of it, as the command {@code RESTORE-PART key NEW|offset expire-at payload}. The parts of a key follow each other.
 *
 * @param offset         how many bytes, elements or entries come before it; {@link #NEW}: it replaces what the key holds
 * @param expireAtMillis of the key, in its last part; else 0
 * @param payload        see {@link RdbPayload}
 */
public record KeyPart(int db, byte[] key, long offset, long expireAtMillis, byte[] payload) {
  public static final String COMMAND = "RESTORE-PART";
  public static final long NEW = -1;
  /** Begins the name under which a restore of single keys builds a value of several parts, before it renames the value. */
  public static final String DRAFT_PREFIX = "vertikv-restore";
  private static final byte[] NAME = COMMAND.getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NEW_WORD = "NEW".getBytes(StandardCharsets.US_ASCII);

  /** A string that is one part. */
  public static KeyPart ofString(int db, byte[] key, byte[] value, long expireAtMillis) {
    return new KeyPart(db, key, NEW, expireAtMillis, RdbPayload.encode(new RdbValue.Text(value)));
  }

  public WriteCommand toCommand() {
    return new WriteCommand(db,
        List.of(NAME, key, offset == NEW ? NEW_WORD : Numbers.text(offset), Numbers.text(expireAtMillis), payload));
  }

  /** Null: it is another command. */
  public static KeyPart of(WriteCommand command) {
    List<byte[]> words = command.words();
    if (!Arrays.equals(words.getFirst(), NAME)) return null;
    long offset = Arrays.equals(words.get(2), NEW_WORD) ? NEW : Slice.of(words.get(2)).toLong();
    return new KeyPart(command.db(), words.get(1), offset, Slice.of(words.get(3)).toLong(), words.get(4));
  }

  public boolean isFirst() { return offset == NEW; }
}
