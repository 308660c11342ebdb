package io.vertikv.redis.datatype.graph;

import io.vertikv.redis.type.Key;

/**
 * What a header says of a value of a {@link GraphedType}.
 *
 * @param lastId     no vector has a greater id. It also rises when a vector is removed.
 * @param insertions how many vectors were ever stored, including those that replaced others
 * @param links      M of its graph
 */
public record GraphedValue(Key key, long generation, long size, long lastId, long insertions, int dimensions, int links,
    int buildEffort) {}
