package io.vertikv.proof.check.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** What a write has left in a key. */
final class SearchedValue {
  enum Type {
    NONE, STRING, HASH, JSON, SERIES
  }

  /** The two fields of a document: a number that no other write uses, and a tag. @param colour null: it has none */
  record Fields(long version, String colour) {}

  static final SearchedValue NONE = new SearchedValue(Type.NONE, null);
  static final SearchedValue STRING = new SearchedValue(Type.STRING, null);

  final Type type;
  /** Null unless it is a hash, JSON or a series. */
  final Fields fields;
  /** Null: nothing expires. */
  private ExpiryJudge.Lifetime lifetime;
  private boolean onlyColourExpires;

  SearchedValue(Type type, Fields fields) {
    this.type = type;
    this.fields = fields;
  }

  SearchedValue expiring(long ttlMillis, long sentNanos, boolean onlyColour) {
    SearchedValue value = new SearchedValue(type, fields);
    value.lifetime = new ExpiryJudge.Lifetime(TimeUnit.MILLISECONDS.toNanos(ttlMillis), sentNanos, Long.MAX_VALUE);
    value.onlyColourExpires = onlyColour;
    return value;
  }

  boolean expires() { return lifetime != null; }

  void acknowledged(long nowNanos) {
    if (lifetime != null) lifetime = new ExpiryJudge.Lifetime(lifetime.ttlNanos(), lifetime.sentNanos(), nowNanos);
  }

  /** What a request of that time may show of it. An empty entry: the key is no document. */
  List<Optional<Fields>> appearances(ExpiryJudge judge, long askedNanos) {
    List<Optional<Fields>> all = new ArrayList<>();
    if (lifetime == null || !judge.mustBeGone(lifetime, askedNanos)) all.add(Optional.ofNullable(fields));
    if (lifetime != null && judge.mayBeGone(lifetime))
      all.add(onlyColourExpires ? Optional.of(new Fields(fields.version, null)) : Optional.empty());
    return all;
  }

  @Override
  public String toString() {
    return type + (fields == null ? "" : " " + fields) + (onlyColourExpires ? ", colour" : "")
        + (lifetime == null ? "" : " " + lifetime);
  }
}
