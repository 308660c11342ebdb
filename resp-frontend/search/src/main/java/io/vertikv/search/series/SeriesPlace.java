package io.vertikv.search.series;

import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Where a {@link FoundSeries} lies in a part. The client's node sorts and groups these, and reads one series at a time. */
record SeriesPlace(byte[] part, int start, int nameStart, int nameEnd) {
  /** With its entry in a list that grows, and in another for a sort or a group. */
  static final int HEAP_BYTES = 48;
  static final Comparator<SeriesPlace> BY_NAME = (one, other) -> Arrays.compareUnsigned(one.part, one.nameStart,
      one.nameEnd, other.part, other.nameStart, other.nameEnd);

  /** @param groups gets the reader of each part that ends with {@link ReducedGroups} */
  static void readAll(List<byte[]> parts, BiConsumer<SeriesPlace, FoundSeries> each, Consumer<ByteReader> groups) {
    for (byte[] part : parts) {
      for (ByteReader in = new ByteReader(part); in.remaining() > 0;) {
        int start = in.position();
        FoundSeries found = FoundSeries.readFrom(in);
        if (found == null) {
          groups.accept(in);
          break;
        }
        int nameStart = start + ByteWriter.varintBytes(found.name().length);
        each.accept(new SeriesPlace(part, start, nameStart, nameStart + found.name().length), found);
      }
    }
  }

  Slice name() { return new Slice(part, nameStart, nameEnd - nameStart); }

  FoundSeries read() { return FoundSeries.readFrom(new ByteReader(part, start, part.length - start)); }
}
