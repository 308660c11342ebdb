package io.vertikv.search.pipeline;

import io.vertikv.redis.type.sketch.MurmurHash;
import io.vertikv.search.expression.RowValue;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.List;

/** A value in a store's part: a tag, and what the tag needs. Null stands for a missing property. */
final class RowValueCodec {
  private static final int MISSING = 0;
  private static final int NULL = 1;
  private static final int NUMBER = 2;
  private static final int TEXT = 3;
  private static final int ITEMS = 4;
  private static final int MATCHES = 5;

  private RowValueCodec() {}

  static void write(RowValue value, ByteWriter out) {
    switch (value) {
      case null -> out.u8(MISSING);
      case RowValue.Null _ -> out.u8(NULL);
      case RowValue.Numeric(double number) -> writeNumber(number, out.u8(NUMBER));
      case RowValue.Text(Bytes text) -> out.u8(TEXT).sized(text.array());
      case RowValue.Items(List<RowValue> items) -> {
        out.u8(ITEMS).varint(items.size());
        items.forEach(item -> write(item, out));
      }
      case RowValue.Matches(RowValue first, Bytes json) -> write(first, out.u8(MATCHES).sized(json.array()));
    }
  }

  static RowValue read(ByteReader in) {
    int tag = in.u8();
    return switch (tag) {
      case MISSING -> null;
      case NULL -> RowValue.NULL;
      case NUMBER -> RowValue.of(readNumber(in));
      case TEXT -> RowValue.of(in.sized());
      case ITEMS -> new RowValue.Items(in.list(in.count(), RowValueCodec::read));
      case MATCHES -> {
        Bytes json = Bytes.of(in.sized());
        yield new RowValue.Matches(read(in), json);
      }
      default -> throw new IllegalArgumentException("unknown tag of a value: " + tag);
    };
  }

  static void writeNumber(double number, ByteWriter out) { out.u64(Double.doubleToLongBits(number)); }

  static double readNumber(ByteReader in) { return Double.longBitsToDouble(in.u64()); }

  /** The same for values that {@link RowOrder#compareValues} finds equal. */
  static long hash(RowValue value) {
    ByteWriter out = new ByteWriter();
    write(value.plain() instanceof RowValue.Numeric(double number) ? RowValue.of(number + 0.0) : value.plain(), out);
    return MurmurHash.of(out.buffer(), 0, out.length(), 0);
  }
}
