package io.vertikv.redis.datatype.core;

import io.vertikv.redis.rdb.PartBuilder;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Removals;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.Arrays;

/** A type whose rows hold its elements in their order, one or a block in each. */
abstract class CollectionType extends CoreType {
  private final String largeEncoding;

  CollectionType(ValueType tag, String name, String largeEncoding) {
    super(tag, name);
    this.largeEncoding = largeEncoding;
  }

  @Override
  public final String encodingName(Header header) {
    return header.encoding().hasParts() ? largeEncoding : header.encoding() == Encoding.INTSET ? "intset" : "listpack";
  }

  /**
   * The position is the start of the next row's name, as far as it differs from the last row's. A client sends it back as text, so the whole
   * name of a long member would exceed the limit of an argument.
   */
  @Override
  final Part readRows(Tx tx, Key key, Header header, long offset, byte[] position) {
    KeyRange all = RedisKeys.elements(key, header.generation());
    PartBuilder part = new PartBuilder(header.type());
    byte[] from = new ByteWriter().raw(all.start()).raw(position).toByteArray();
    try (Cursor rows = Removals.of(header).visible(key, tx.scan(new KeyRange(from, all.end()), Direction.FORWARD))) {
      for (byte[] last = from; rows.next();) {
        byte[] row = rows.key();
        if (!part.takes(elementsIn(rows.value()), (long) row.length + rows.value().length))
          return new Part(part.value(), part.count(),
              Arrays.copyOfRange(row, all.start().length, Arrays.mismatch(last, row) + 1));
        add(RedisKeys.subOf(key, row), rows.value(), part);
        last = row;
      }
    }
    return new Part(part.value(), part.count(), null);
  }

  int elementsIn(byte[] record) { return 1; }

  /** Adds the elements of a row, which has this name within its value. */
  abstract void add(byte[] name, byte[] record, PartBuilder part);
}
