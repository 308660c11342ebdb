/**
 * What count-min sketches, Top-K lists and t-digests share; each type has a package below this one.
 *
 * <p>A {@link io.vertikv.redis.sketch.StoredSketch} is a state in the key's header, an array in rows, and numbered texts.
 * A {@link io.vertikv.redis.sketch.SketchImage} is the same in memory. {@link io.vertikv.redis.sketch.SketchType} connects both
 * to backups and replication.
 */
package io.vertikv.redis.sketch;
