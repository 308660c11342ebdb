/**
 * Top-K lists: HeavyKeeper (Gong and others, 2018) with the hashes, the buckets and the heap of Redis.
 * Redis draws the decay at random. Here the draws follow from the stored value, so equal copies stay equal under the same commands.
 */
package io.vertikv.redis.sketch.topk;
