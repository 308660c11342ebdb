package io.vertikv.search.query;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.geo.GeoPoint;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A condition on documents. A {@code field} is a position in {@link IndexSpec#fields}. */
public sealed interface Clause {
  static Clause nothing() { return new Or(List.of()); }

  record Everything() implements Clause {}

  /** A word or a marked stem, in one of the fields. */
  record Word(Bytes term, TextFields fields) implements Clause {}

  /** Any term that fits the pattern, in one of the fields. */
  record Words(TermPattern pattern, TextFields fields) implements Clause {}

  /** Any of the tags, or one that fits any of the patterns. */
  record Tags(int field, List<Bytes> tags, List<TermPattern> patterns) implements Clause {}

  /** Both ends are included. */
  record Between(int field, double min, double max) implements Clause {}

  record Circle(int field, GeoPoint center, double meters) implements Clause {
    /** @param place a {@link GeoPoint#score} */
    public boolean contains(double place) {
      return center.metersTo(GeoPoint.ofScore(place)) <= meters;
    }
  }

  /** @param epsilon a graph is searched up to this share beyond the radius */
  record Ball(VectorProbe probe, double radius, double epsilon) implements Clause {}

  record Missing(int field) implements Clause {}

  /** INKEYS. */
  record Named(Set<Bytes> keys) implements Clause {}

  /** @param proximity null: the words may be anywhere */
  record And(List<Clause> parts, Proximity proximity) implements Clause {}

  record Or(List<Clause> parts) implements Clause {}

  record Not(Clause part) implements Clause {
    @Override
    public List<Clause> parts() { return List.of(part); }
  }

  /** Every document meets it, and those that meet the part score higher. */
  record Preferred(Clause part) implements Clause {
    @Override
    public List<Clause> parts() { return List.of(part); }
  }

  record Weighted(Clause part, double weight) implements Clause {
    @Override
    public List<Clause> parts() { return List.of(part); }
  }

  /** The clauses directly below it. */
  default List<Clause> parts() { return List.of(); }

  /** Calls the visitor with each {@link Word} and {@link Words} that is not negated. */
  default void eachWanted(Consumer<Clause> visitor) {
    if (this instanceof Word || this instanceof Words) visitor.accept(this);
    else if (!(this instanceof Not)) for (Clause part : parts()) part.eachWanted(visitor);
  }
}
