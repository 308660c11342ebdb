package io.vertikv.proof.chaos.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a query must return, given the states that each document may have had. A query is no snapshot across regions, so each document is
 * judged alone.
 *
 * @param filter which existing documents match
 * @param centre null: all matches are returned; otherwise the {@link #NEAREST} that lie nearest to this vector
 */
record AnswerCheck(Predicate<DocumentVersion> filter, DocumentVersion centre) {
  static final int NEAREST = 5;
  /** Servers compute with floats. */
  private static final double TOLERANCE = 1e-4;

  /** One row of an answer. @param distance ignored without a centre */
  record Found(int document, int version, double distance) {}

  /** Returns the first violation. The moments are those of the ledger. */
  Optional<String> violation(List<Found> answer, WriteLedger ledger, long began, long ended) {
    if (centre != null && answer.size() > NEAREST) return Optional.of("returns " + answer.size() + " neighbours");
    Map<Integer, Found> byDocument = new HashMap<>();
    for (Found found : answer) {
      if (found.document < 0 || found.document >= ledger.documents())
        return Optional.of("returns document " + found.document + ", which nobody has written");
      if (byDocument.put(found.document, found) != null)
        return Optional.of("returns document " + found.document + " twice");
    }
    double radius = centre == null || answer.size() < NEAREST
        ? Double.POSITIVE_INFINITY
        : answer.stream().mapToDouble(Found::distance).max().orElseThrow();
    for (int document = 0; document < ledger.documents(); document++) {
      List<DocumentVersion> possible = ledger.possible(document, began, ended);
      Found found = byDocument.get(document);
      if (found == null && possible.stream().allMatch(state -> isRequired(state, radius)))
        return Optional.of("misses document " + document + ", which is " + possible);
      if (found != null && possible.stream().noneMatch(state -> explains(state, found)))
        return Optional.of("returns " + found + ", but the document is " + possible.stream().map(this::text).toList());
    }
    return Optional.empty();
  }

  private boolean matches(DocumentVersion state) {
    return state.exists() && filter.test(state);
  }

  private boolean isRequired(DocumentVersion state, double radius) {
    return matches(state) && (centre == null || centre.distanceTo(state) < radius - TOLERANCE);
  }

  private boolean explains(DocumentVersion state, Found found) {
    return matches(state) && state.version() == found.version
        && (centre == null || Math.abs(centre.distanceTo(state) - found.distance) <= TOLERANCE);
  }

  private String text(DocumentVersion state) {
    if (!state.exists()) return state.toString();
    if (!filter.test(state)) return state + ", which does not match";
    return centre == null ? state.toString() : state + " at the distance " + (float) centre.distanceTo(state);
  }
}
