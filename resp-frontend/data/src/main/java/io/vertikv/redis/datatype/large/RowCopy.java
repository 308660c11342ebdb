package io.vertikv.redis.datatype.large;

import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.type.ExpiringName;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.OverlayCursor;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;

/** The rows of a value under another key. */
record RowCopy(DataType type, Key source, Key target) implements DerivedValue {
  /** In place of a {@link StagedValue}, because a builder has no way to refuse a command. No value has so short an encoding. */
  private static final byte[] NAME_TOO_LONG = {0};

  /** Throws if the copy has ended at a row whose new key is too long for its TTL. */
  static void checkNames(Done staged) {
    if (Arrays.equals(staged.result(), NAME_TOO_LONG)) throw ExpiringName.TOO_LONG;
  }

  @Override
  public DerivedValue into(Key other) { return new RowCopy(type, source, other); }

  @Override
  public List<byte[]> sources() { return List.of(source.header()); }

  @Override
  public Builder begin(long id, List<byte[]> values, Rows rows) {
    Header header = Header.decode(values.getFirst());
    if (header.type() != type.tag() || !header.encoding().hasParts()) return null;
    Queue<Input> inputs = new ArrayDeque<>();
    for (KeyRange range : RedisKeys.parts(source, header.generation())) inputs.add(rows.open(range));
    return () -> {
      if (inputs.isEmpty())
        return new StagedValue(type.unlinked(header).under(id), WriteCommand.of(source.db(), "COPY", source.name()))
            .encode();
      OverlayCursor.Entry row = inputs.element().next();
      if (row == null) {
        inputs.remove();
        return null;
      }
      byte[] key = RedisKeys.moved(row.key(), source, target, id);
      long dueMillis = type.dueMillis(row.value());
      if (dueMillis != 0 && ExpiringName.isTooLong(key)) return NAME_TOO_LONG;
      rows.put(key, row.value());
      if (dueMillis != 0) rows.remind(key, dueMillis);
      return null;
    };
  }
}
