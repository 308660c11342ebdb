package io.vertikv.search.lucene;

import io.vertikv.search.index.QueryBudget;
import java.io.IOException;
import org.apache.lucene.search.DocIdSetIterator;

/**
 * The documents of one segment that meet a clause. A cursor either leads a search, and {@linkplain #advance advances} to its next document, or
 * follows another, and only {@linkplain #has tests} the documents of that. The documents in all calls must not decrease.
 */
abstract class DocCursor {
  static final int END = DocIdSetIterator.NO_MORE_DOCS;
  static final int[] NO_PLACES = new int[0];

  /** The last document that was found to meet the clause. */
  private int found = -1;
  /** No document between those that were asked for and this one meets it, unless that is {@link #found}. */
  private int decided;

  /** The first document from the target on, or {@link #END}. */
  final int advance(int target) throws IOException {
    if (target > found) found = seek(Math.max(target, decided));
    return found;
  }

  final boolean has(int doc) throws IOException {
    if (doc <= found || doc < decided) return doc == found;
    decided = doc + 1;
    if (test(doc)) found = doc;
    return doc == found;
  }

  /** An estimate of the documents that {@link #advance} looks at. */
  abstract long cost();

  /** @param target may be behind the segment's last document */
  abstract int seek(int target) throws IOException;

  abstract boolean test(int doc) throws IOException;

  /** Of the document at which it stands. */
  double score(int doc) throws IOException { return 0; }

  /** The rising places of the words by which that document meets the clause. */
  int[] places(int doc) throws IOException {
    return NO_PLACES;
  }

  /** Has no better way to advance than to test each document. */
  abstract static class Scanning extends DocCursor {
    private final int documents;
    private final QueryBudget budget;

    Scanning(int documents, QueryBudget budget) {
      this.documents = documents;
      this.budget = budget;
    }

    @Override
    long cost() { return documents; }

    @Override
    int seek(int target) throws IOException {
      for (int doc = target; doc < documents; doc++) {
        budget.spend(1);
        if (test(doc)) return doc;
      }
      return END;
    }
  }

  /** The documents of a list, all with one score. */
  static final class Listed extends DocCursor {
    private final DocIdSetIterator list;
    private final double score;

    Listed(DocIdSetIterator list, double score) {
      this.list = list;
      this.score = score;
    }

    static int from(DocIdSetIterator list, int target) throws IOException {
      int at = list.docID();
      return at >= target ? at : at + 1 == target ? list.nextDoc() : list.advance(target);
    }

    @Override
    long cost() { return list.cost(); }

    @Override
    int seek(int target) throws IOException { return from(list, target); }

    @Override
    boolean test(int doc) throws IOException { return from(list, doc) == doc; }

    @Override
    double score(int doc) { return score; }
  }
}
