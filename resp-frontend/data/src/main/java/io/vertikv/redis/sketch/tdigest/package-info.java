/**
 * T-digests (Dunning and Ertl, 2019), with the scale function and the interpolation of Redis.
 *
 * <p>New observations are appended to the stored centroids until the array is full; then the {@link io.vertikv.redis.sketch.tdigest.Digest}
 * is compressed. A read compresses a copy in memory, which answers as a {@link io.vertikv.redis.sketch.tdigest.Distribution}.
 */
package io.vertikv.redis.sketch.tdigest;
