package io.vertikv.search.command;

import io.vertikv.redis.type.Slice;
import io.vertikv.search.document.LoadedValue;
import io.vertikv.search.match.SearchHit;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.List;

/**
 * A hit of FT.SEARCH between nodes, with all that decides its order.
 *
 * <pre>
 * hit:        name sized | score f64 | with KNN, distance f64 | sort value
 * sort value: 0 u8 | 1 u8, number f64 | 2 u8, text sized
 * </pre>
 */
record HitCodec(boolean hasNearest) {
  private static final int NUMBER = 1;
  private static final int TEXT = 2;

  void write(SearchHit hit, ByteWriter out) {
    out.sized(hit.name().toByteArray()).u64(Double.doubleToLongBits(hit.score()));
    if (hasNearest) out.u64(Double.doubleToLongBits(hit.distances().getFirst()));
    LoadedValue sortValue = hit.sortValue();
    if (sortValue == null) out.u8(0);
    else if (sortValue.number() != null) out.u8(NUMBER).u64(Double.doubleToLongBits(sortValue.number()));
    else out.u8(TEXT).sized(sortValue.text().toByteArray());
  }

  SearchHit read(ByteReader in) {
    Slice name = Slice.of(in.sized());
    double score = Double.longBitsToDouble(in.u64());
    List<Double> distances = hasNearest ? List.of(Double.longBitsToDouble(in.u64())) : List.of();
    LoadedValue sortValue = switch (in.u8()) {
      case 0 -> null;
      case NUMBER -> LoadedValue.of(Double.longBitsToDouble(in.u64()));
      case TEXT -> LoadedValue.of(Slice.of(in.sized()));
      default -> throw new MalformedBytes("unknown kind of sort value");
    };
    return new SearchHit(name, score, distances, sortValue);
  }
}
