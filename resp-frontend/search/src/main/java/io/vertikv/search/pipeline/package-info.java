/**
 * The steps of FT.AGGREGATE and FT.HYBRID. A {@link io.vertikv.search.pipeline.RowPipeline} runs in two parts. Each store passes its documents
 * through the steps before the first GROUPBY, SORTBY or LIMIT, and keeps only partial groups or its best rows
 * ({@link io.vertikv.search.pipeline.StoreScan}). The client's node merges those, and runs the other steps.
 * A command whose rows depend on the rankings of all stores uses {@link io.vertikv.search.pipeline.RankedRows} instead.
 *
 * <p>The result does not depend on how the keys are divided among stores, because each row has a place in one order, which decides all ties.
 */
package io.vertikv.search.pipeline;
