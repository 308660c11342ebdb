package io.vertikv.search.match;

import io.vertikv.search.query.TermPattern;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * What one query has learnt while it counted {@link HeldDocuments}, so that its search need not compare the patterns
 * with all their words again. For one thread.
 */
public final class PatternHolders {
  private final Map<TermPattern, BitSet> holders = new HashMap<>();

  /** @param numbers of the documents in the query's ranges that have a fitting word */
  void put(TermPattern pattern, BitSet numbers) {
    holders.put(pattern, numbers);
  }

  /** False: the document has no fitting word, or the query cannot find it anyway. */
  boolean mayHave(int number, TermPattern pattern) {
    return !(holders.get(pattern) instanceof BitSet numbers) || numbers.get(number);
  }
}
