package io.vertikv.search.match;

import io.vertikv.redis.type.Slice;
import io.vertikv.search.index.QueryBudget;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Supplier;

/** The nearest documents that a KNN search has seen so far. A document is a number within a part of the index. */
public final class NearestDocuments {
  /** The part that is in the heap. */
  public static final int HELD = -1;
  private static final int HEAP_BYTES = 128;

  private record Entry(double distance, Slice name, int part, int number) {}

  private static final Comparator<Entry> NEAREST_FIRST = Comparator.comparingDouble(Entry::distance)
      .thenComparing(Entry::name, SearchHit::compareNames);

  private final int count;
  private final QueryBudget budget;
  private final PriorityQueue<Entry> furthestFirst = new PriorityQueue<>(NEAREST_FIRST.reversed());

  public NearestDocuments(int count, QueryBudget budget) {
    this.count = count;
    this.budget = budget;
  }

  /** @param name is asked only if the document may be among the nearest */
  public void offer(double distance, int part, int number, Supplier<Slice> name) {
    boolean isFull = furthestFirst.size() >= count;
    if (isFull && (count == 0 || Double.compare(distance, furthestFirst.element().distance) > 0)) return;
    Entry entry = new Entry(distance, Slice.of(name.get().toByteArray()), part, number);
    budget.keep(HEAP_BYTES + entry.name.length());
    furthestFirst.add(entry);
    if (isFull) budget.release(HEAP_BYTES + furthestFirst.remove().name.length());
  }

  /** The documents of one part, in rising order. */
  public int[] of(int part) {
    return furthestFirst.stream().filter(entry -> entry.part == part).mapToInt(Entry::number).sorted().toArray();
  }
}
