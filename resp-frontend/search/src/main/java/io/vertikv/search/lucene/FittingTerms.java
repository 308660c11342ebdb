package io.vertikv.search.lucene;

import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.query.TermPattern;
import io.vertikv.store.bytes.KeyRange;
import java.io.IOException;
import java.util.Arrays;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;

/** Finds the terms of a segment's field that fit a pattern. */
final class FittingTerms {
  @FunctionalInterface
  interface Visitor {
    void visit(TermsEnum at) throws IOException;
  }

  private FittingTerms() {}

  static void each(Terms all, TermPattern pattern, QueryBudget budget, Visitor visitor) throws IOException {
    TermsEnum terms = all.iterator();
    byte[] prefix = pattern.prefix().array();
    for (BytesRef term = from(terms, prefix); term != null;) {
      budget.spend(pattern.steps(term.length));
      int end = term.offset + term.length;
      if (!Arrays.equals(term.bytes, term.offset, Math.min(end, term.offset + prefix.length), prefix, 0, prefix.length))
        return;
      int verdict = pattern.test(term.bytes, term.offset, end);
      if (verdict == TermPattern.FITS) visitor.visit(terms);
      if (verdict <= TermPattern.DIFFERS) {
        term = terms.next();
      } else {
        byte[] behind = KeyRange.successorOfPrefix(Arrays.copyOfRange(term.bytes, term.offset, term.offset + verdict));
        term = behind.length == 0 ? null : from(terms, behind);
      }
    }
  }

  private static BytesRef from(TermsEnum terms, byte[] first) throws IOException {
    return terms.seekCeil(new BytesRef(first)) == TermsEnum.SeekStatus.END ? null : terms.term();
  }
}
