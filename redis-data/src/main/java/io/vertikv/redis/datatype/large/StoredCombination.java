package io.vertikv.redis.datatype.large;

import io.vertikv.redis.datatype.RowSample;
import io.vertikv.redis.type.EventKind;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.redis.type.zset.ZsetAlgebra;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.Tx;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * The union, intersection or difference of sets and sorted sets, as SUNIONSTORE and its kin store it.
 *
 * @param aggregate null: the result is a set
 */
public record StoredCombination(Kind kind, List<Term> terms, ZsetAlgebra.Aggregate aggregate,
    Key target) implements DerivedValue {
  /** By the middle of the commands' names. */
  public enum Kind { UNION, INTER, DIFF }

  /** One of the sets that are combined, and the factor of its scores. */
  public record Term(Key key, double weight) {}

  /**
   * Stores the result in steps, if it may be too large for one transaction. The types of the keys must have been checked.
   *
   * @return its number of members; empty: nothing was done, and the caller computes it at once
   */
  public OptionalLong storeIfLarge(Tx tx) {
    // The change log repeats the command, and replicas before Redis 8.8 do not know COUNT.
    if (!ValueCopy.mayStage(tx) || aggregate == ZsetAlgebra.Aggregate.COUNT) return OptionalLong.empty();
    // Twice the size of a copy, because results are often smaller than their bound, and intersections are faster by look-ups.
    if (bytesAtMost(tx) / 2 <= tx.execution().bytesAtOnceMax()) return OptionalLong.empty();
    List<Term> present = terms.stream().filter(term -> header(tx, term) != null).toList();
    for (Term term : present)
      if (!tx.execution().writtenIn(RedisKeys.all(term.key)).isEmpty()) return OptionalLong.empty();
    StagedWrite.Done staged = tx.execution().stage(new StoredCombination(kind, present, aggregate, target));
    if (staged == null) return OptionalLong.empty();
    Header header = StagedValue.decode(staged.result()).header();
    KeyEntry entry = KeyEntry.of(tx, target);
    if (header.size() == 0) {
      entry.delete();
    } else {
      entry.write(header);
      entry.tell(aggregate == null ? EventKind.SET : EventKind.ZSET, command().toLowerCase(Locale.ROOT));
    }
    return OptionalLong.of(header.size());
  }

  /** Null: it is absent. The caller's look-up has counted as the access. */
  private static Header header(Tx tx, Term term) {
    Header header = Header.stored(tx, term.key);
    return header != null && KeyEntry.isAlive(tx, term.key.header(), header) ? header : null;
  }

  private long bytesAtMost(Tx tx) {
    return switch (kind) {
      case UNION -> terms.stream().mapToLong(term -> bytes(tx, term)).sum();
      case INTER -> bytes(tx, Collections.min(terms, Comparator.comparingLong(term -> rows(header(tx, term)))));
      case DIFF -> bytes(tx, terms.getFirst());
    };
  }

  private static long rows(Header header) { return header != null && header.encoding().hasParts() ? header.size() : 0; }

  /** An estimate of its members in the result. A sorted set stores each of them twice. */
  private long bytes(Tx tx, Term term) {
    Header header = header(tx, term);
    if (rows(header) == 0) return 0;
    long stored = RowSample.bytes(tx, RedisKeys.elements(term.key, header.generation()), ValueCopy.SAMPLES,
        header.size());
    return (aggregate == null ? 1 : 2) * stored + ROW_BYTES * header.size();
  }

  private String command() { return (aggregate == null ? "S" : "Z") + kind + "STORE"; }

  /** See {@link StagedValue#origin}. */
  WriteCommand origin() {
    List<String> weights = terms.stream().map(term -> Numbers.text(term.weight)).toList();
    return WriteCommand.of(terms.getFirst().key.db(), command(), aggregate == null ? List.of() : List.of(terms.size()),
        terms.stream().map(term -> term.key.name()).toList(),
        aggregate == null || kind == Kind.DIFF ? List.of() : List.of("WEIGHTS", weights, "AGGREGATE", aggregate));
  }

  @Override
  public StoredCombination into(Key other) { return new StoredCombination(kind, terms, aggregate, other); }

  @Override
  public List<byte[]> sources() { return terms.stream().map(term -> term.key.header()).toList(); }

  @Override
  public Builder begin(long id, List<byte[]> values, Rows rows) {
    List<Header> headers = values.stream().map(Header::decode).toList();
    boolean readable = headers.stream()
        .allMatch(header -> header.type() == ValueType.SET || header.type() == ValueType.ZSET);
    return readable ? new MemberMerge(this, headers, id, rows) : null;
  }
}
