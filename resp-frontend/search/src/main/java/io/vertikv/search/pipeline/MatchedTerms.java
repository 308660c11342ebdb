package io.vertikv.search.pipeline;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Key;
import io.vertikv.search.document.DocumentReader;
import io.vertikv.search.document.DocumentText;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.TermPattern;
import io.vertikv.search.query.TextFields;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the words of a query in a document, for the function matched_terms. The index keeps no list of them, so the document is analysed again. */
final class MatchedTerms {
  private final DocumentReader reader;
  private final List<Clause> wanted = new ArrayList<>();
  private final QueryScope scope;

  MatchedTerms(IndexSpec index, Clause query, QueryScope scope) {
    this.reader = new DocumentReader(index);
    this.scope = scope;
    query.eachWanted(wanted::add);
  }

  /** In the order of the query, each once. @param key of a hit */
  Set<Bytes> in(Key key) {
    DocumentText text = reader.analyze(reader.read(key, scope.rows())).text();
    Set<Bytes> found = new LinkedHashSet<>();
    scope.budget().spend(text.terms().size());
    for (Clause clause : wanted) {
      scope.budget().spend(1);
      if (clause instanceof Clause.Word(Bytes term, TextFields fields) && occurs(text.get(term), fields))
        found.add(term);
      if (clause instanceof Clause.Words(TermPattern pattern, TextFields fields))
        for (DocumentText.Occurrences term : text.terms()) {
          scope.budget().spend(pattern.steps(term.term().length()));
          if (pattern.fits(term.term()) && occurs(term, fields)) found.add(term.term());
        }
    }
    return found;
  }

  private boolean occurs(DocumentText.Occurrences term, TextFields fields) {
    return term != null
        && IntStream.range(0, term.count()).anyMatch(i -> reader.layout().isIn(term.position(i), fields));
  }
}
