package io.vertikv.redis.vector;

import io.vertikv.redis.type.Slice;

/**
 * A vector as Redis stores it: its direction, and its length apart.
 *
 * @param unit  the direction, in the form of a {@link Quantization}
 * @param range for {@link Quantization#Q8}, the largest component of the direction; otherwise 0
 */
record Embedding(Slice unit, float norm, float range) {}
