package io.vertikv.resp.type.stream;

import io.vertikv.resp.type.Packed;
import io.vertikv.resp.type.Slice;

/** An entry of a stream: field, value, field, value. */
public record StreamEntry(StreamId id, Packed fields) {
  static StreamEntry of(StreamId id, Slice stored) {
    return new StreamEntry(id, Packed.in(stored.array(), stored.offset(), stored.length()));
  }
}
