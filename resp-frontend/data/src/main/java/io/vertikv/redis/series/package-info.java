/**
 * Time series: the TS.* commands on keys.
 *
 * <ul>
 * <li>Storage: {@link io.vertikv.redis.series.Series} is the header, and {@code SampleStore} its samples, in a {@code Tail} and a {@code ChunkTree}.
 * <li>Queries: {@link io.vertikv.redis.series.RangeQuery}, and {@code BucketWalk} for aggregations.
 * <li>Compaction rules: {@code Rule} has the open bucket, and {@code Compactions} writes the destinations.
 * <li>Copies: {@code SeriesPart} for backups, {@code SeriesRdb} for Redis' form, and {@code SeriesChanges} for the change feed.
 * </ul>
 *
 * Timestamps are never negative, and all ranges include both ends. Queries by label are in the search module.
 */
package io.vertikv.redis.series;
