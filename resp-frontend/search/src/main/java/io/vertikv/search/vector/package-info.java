/**
 * Vectors in Lucene: formats without a limit of 1,024 dimensions, and distances on the processor's vector instructions.
 * Start at {@link io.vertikv.search.vector.VectorCodec}.
 */
package io.vertikv.search.vector;
