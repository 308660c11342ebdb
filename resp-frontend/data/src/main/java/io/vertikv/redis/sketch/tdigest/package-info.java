/**
 * T-digests (Dunning and Ertl, 2019), with the scale function and the interpolation of Redis.
 *
 * <p>New observations are appended to the stored centroids until the array is full; then the {@link io.vertikv.redis.sketch.tdigest.TDigest}
 * is compressed. A read compresses a copy in memory, which gives the {@link io.vertikv.redis.sketch.tdigest.Estimates}.
 */
package io.vertikv.redis.sketch.tdigest;
