/**
 * FT.AGGREGATE ({@link io.vertikv.search.aggregate.AggregateRead}) and its cursors, which live on the client's node
 * ({@link io.vertikv.search.aggregate.CursorCommands}). The steps are in {@code search.pipeline}.
 */
package io.vertikv.search.aggregate;
