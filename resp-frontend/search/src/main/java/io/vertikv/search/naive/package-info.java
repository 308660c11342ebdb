/** Indexes in the heap that test every document against a query. The simulator runs them, and tests compare Lucene's answers with theirs. */
package io.vertikv.search.naive;
