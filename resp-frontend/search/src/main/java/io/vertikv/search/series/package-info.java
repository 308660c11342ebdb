/**
 * The queries of time series by label: TS.QUERYINDEX, TS.MGET, TS.MRANGE and TS.MREVRANGE.
 *
 * <p>{@link io.vertikv.search.series.SeriesQueryCommands} has their table, and
 * {@link io.vertikv.search.series.SeriesQuery} their arguments. A {@link io.vertikv.search.series.SeriesRead} finds and
 * aggregates each store's series, and {@link io.vertikv.search.series.SeriesReplies} joins and groups them at the
 * client's node.
 */
package io.vertikv.search.series;
