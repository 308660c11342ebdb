package io.vertikv.txn.fanout;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.RangeDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Asks each store about the regions that it leads, and proves that each key was answered for exactly once. For one loop.
 *
 * <p>A query names sections of the keys. For each section, a store adds up the {@link RangeDigest}s of the regions that it answers for.
 * The sums of all stores add up to the section's digest only if those regions cover it without a gap or an overlap. A region without a
 * leader breaks the sum. So does a region that was split, merged or moved between two answers, and thus is counted twice or not at all.
 *
 * <p>A caller uses only the answers for proven sections. It cuts the other sections smaller for its next round, so that a fault costs only
 * its own section, and it decides when to give up.
 *
 * @param <Q> the query
 * @param <A> a store's answer
 */
public final class StoreSurvey<Q extends StoreSurvey.Query<A>, A extends StoreSurvey.Answer> {
  /** A longer key is not used to cut sections, which bounds a query. */
  public static final int CUT_BYTES_MAX = 256;

  /** What a store is asked. */
  public interface Query<A> {
    /** In order and without overlaps. */
    List<KeyRange> sections();

    byte[] encode();

    /** Throws {@link io.vertikv.store.bytes.MalformedBytes} unless the payload is an answer with a digest for each section. */
    A decodeAnswer(byte[] payload);

    /** False: the answers prove nothing, so a round waits for all stores. */
    default boolean isExact() { return true; }
  }

  /** What a store answers. */
  public interface Answer {
    /** The sum of the digests of the regions that were answered for in this section of the query. */
    long digest(int section);
  }

  /** Which sections some answers cover exactly once. */
  public static final class Proof {
    private final List<KeyRange> sections;
    /** By section: its digest, less those of the answers. */
    private final long[] uncovered;

    public Proof(List<KeyRange> sections) {
      this.sections = sections;
      uncovered = sections.stream().mapToLong(RangeDigest::of).toArray();
    }

    public void add(Answer answer) {
      for (int i = 0; i < uncovered.length; i++) uncovered[i] -= answer.digest(i);
    }

    /** False also for a negative index, which stands for a key outside the sections. */
    public boolean isProven(int section) {
      return section >= 0 && uncovered[section] == 0;
    }

    public List<KeyRange> unproven() {
      return IntStream.range(0, uncovered.length).filter(i -> !isProven(i)).mapToObj(sections::get).toList();
    }

    private boolean isComplete() { return IntStream.range(0, uncovered.length).allMatch(this::isProven); }
  }

  private final Loop loop;
  private final Transport transport;
  private final long ownStore;
  private final BiConsumer<Q, Consumer<A>> askOwnStore;

  /**
   * @param transport of the loop
   * @param askOwnStore answers later, on the loop
   */
  public StoreSurvey(Loop loop, Transport transport, long ownStore, BiConsumer<Q, Consumer<A>> askOwnStore) {
    this.loop = loop;
    this.transport = transport;
    this.ownStore = ownStore;
    this.askOwnStore = askOwnStore;
  }

  /**
   * Runs one round. It ends as soon as all sections are proven, so a dead store that leads nothing delays nothing. Otherwise it ends when
   * all stores have answered or failed, or when the time is over.
   *
   * @param stores at least one
   * @param queryOf gives each store's query; all have the same sections
   * @param then gets the answers by store, and their proof
   */
  public void ask(Set<Long> stores, LongFunction<Q> queryOf, long millis, BiConsumer<SortedMap<Long, A>, Proof> then) {
    SortedMap<Long, Q> queries = new TreeMap<>();
    for (long store : stores) queries.put(store, queryOf.apply(store));
    new Round(queries, then).start(millis);
  }

  /** Sorts the ranges, and joins those that are adjacent. */
  public static List<KeyRange> joined(List<KeyRange> ranges) {
    List<KeyRange> joined = new ArrayList<>();
    for (KeyRange range : ranges.stream().sorted(Comparator.comparing(KeyRange::start, Arrays::compareUnsigned))
        .toList()) {
      boolean continues = !joined.isEmpty() && Arrays.equals(joined.getLast().end(), range.start());
      joined.add(continues ? new KeyRange(joined.removeLast().start(), range.end()) : range);
    }
    return joined;
  }

  private final class Round {
    private final SortedMap<Long, Q> queries;
    private final BiConsumer<SortedMap<Long, A>, Proof> then;
    private final SortedMap<Long, A> answers = new TreeMap<>();
    private final Proof proof;
    private final boolean isExact;
    private Loop.Cancellable timer;
    private int missing;
    private boolean over;

    Round(SortedMap<Long, Q> queries, BiConsumer<SortedMap<Long, A>, Proof> then) {
      this.queries = queries;
      this.then = then;
      Q first = queries.firstEntry().getValue();
      proof = new Proof(first.sections());
      isExact = first.isExact();
      missing = queries.size();
    }

    void start(long millis) {
      timer = loop.schedule(millis, this::end);
      StoreRequests requests = StoreRequests.until(loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis), transport);
      // A query that several stores share is encoded once, and a late answer is not decoded.
      Map<Q, byte[]> encoded = new IdentityHashMap<>();
      queries.forEach((store, query) -> {
        if (store == ownStore) askOwnStore.accept(query, answer -> take(store, answer));
        else
          requests
              .queue(store, encoded.computeIfAbsent(query, Query::encode),
                  bytes -> over ? null : query.decodeAnswer(bytes))
              .start(answer -> take(store, answer), _ -> take(store, null));
      });
      transport.flush();
    }

    /** @param answer null: the store has not answered */
    private void take(long store, A answer) {
      if (over) return;
      if (answer != null) {
        answers.put(store, answer);
        proof.add(answer);
      }
      if (--missing == 0 || (isExact && proof.isComplete())) end();
    }

    private void end() {
      over = true;
      timer.cancel();
      then.accept(answers, proof);
    }
  }
}
