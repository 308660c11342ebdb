/**
 * Indexes in Lucene's files, which are mapped into memory. Lucene stores the terms, points, values and graphs
 * ({@link io.vertikv.search.lucene.LuceneLayout}); queries are evaluated and scored here, as Redis does it
 * ({@link io.vertikv.search.lucene.DocCursor}). {@link io.vertikv.search.lucene.LuceneIndex} explains how a query sees a write without a refresh.
 */
package io.vertikv.search.lucene;
