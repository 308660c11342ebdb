package io.vertikv.search.document;

import io.vertikv.redis.index.VectorOptions;
import io.vertikv.redis.json.value.JsonValue;
import io.vertikv.search.query.VectorBlobs;
import io.vertikv.store.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** Reads the vectors of a JSON document. */
final class JsonVectors {
  private JsonVectors() {}

  /** @param matches arrays of numbers, or one array of such; as in Redis, other values among several are skipped */
  static FieldValues read(VectorOptions options, List<JsonValue> matches) throws Unindexable {
    List<JsonValue> vectors = matches;
    if (matches.size() == 1) {
      JsonValue first = matches.getFirst().element(0);
      if (first != null && first.is(JsonValue.Kind.ARRAY)) vectors = matches.getFirst().elements();
    }
    ByteWriter all = new ByteWriter(options.blobBytes());
    for (JsonValue vector : vectors) {
      if (vector.is(JsonValue.Kind.ARRAY)) all.raw(blob(options, vector.elements()));
      else if (!vector.is(JsonValue.Kind.NULL)) throw new Unindexable("Invalid vector: it is not an array");
    }
    return new FieldValues(all.length() == 0 ? List.of() : List.of(all.toByteArray()), List.of());
  }

  private static byte[] blob(VectorOptions options, List<JsonValue> numbers) throws Unindexable {
    if (numbers.size() != options.dimensions())
      throw new Unindexable("Invalid vector length. Expected " + options.dimensions() + ", got " + numbers.size());
    boolean isWhole = options.type().bytes() == 1;
    ByteBuffer out = ByteBuffer.allocate(options.blobBytes()).order(ByteOrder.LITTLE_ENDIAN);
    for (JsonValue number : numbers) {
      if (!number.is(JsonValue.Kind.NUMBER) || isWhole && !number.isLong())
        throw new Unindexable("Invalid vector element at index " + number.position());
      VectorBlobs.write(options.type(), number.asDouble(), out);
    }
    return out.array();
  }
}
