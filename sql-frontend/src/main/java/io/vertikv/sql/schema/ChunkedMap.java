package io.vertikv.sql.schema;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** A map whose copy shares all chunks that it does not change. It is not changed once it has been copied or published. */
final class ChunkedMap<K, V> {
  private final ToIntFunction<K> chunkOf;
  private final NavigableMap<Integer, Map<K, V>> chunks;
  private final Set<Integer> own = new HashSet<>();

  ChunkedMap(ToIntFunction<K> chunkOf) { this(chunkOf, new TreeMap<>()); }

  private ChunkedMap(ToIntFunction<K> chunkOf, NavigableMap<Integer, Map<K, V>> chunks) {
    this.chunkOf = chunkOf;
    this.chunks = chunks;
  }

  ChunkedMap<K, V> copy() { return new ChunkedMap<>(chunkOf, new TreeMap<>(chunks)); }

  V getOrDefault(K key, V absent) {
    return chunks.getOrDefault(chunkOf.applyAsInt(key), Map.of()).getOrDefault(key, absent);
  }

  /** @param value null removes the key */
  void put(K key, V value) {
    chunks.compute(chunkOf.applyAsInt(key), (number, old) -> {
      Map<K, V> chunk = old == null ? new HashMap<>() : own.add(number) ? new HashMap<>(old) : old;
      chunk.compute(key, (_, _) -> value);
      return chunk.isEmpty() ? null : chunk;
    });
  }

  Set<K> keysOfLastChunkBefore(K key) { return chunks.lowerEntry(chunkOf.applyAsInt(key)).getValue().keySet(); }

  /** The values in the chunk of the key and in all later chunks. */
  Stream<V> valuesFrom(K key) {
    return chunks.tailMap(chunkOf.applyAsInt(key)).values().stream().flatMap(chunk -> chunk.values().stream());
  }

  Stream<V> values() { return chunks.values().stream().flatMap(chunk -> chunk.values().stream()); }
}
