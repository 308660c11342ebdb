package io.vertikv.txn.route;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.VoterCopies;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.ReplicationWaitHandle;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Waits until all that is in some ranges of keys has so many copies, whichever regions have them. Each region's leader is asked, and keeps the
 * question until it can say yes. A leader that is none any more, or whose region was split, gives it back: then the region is looked for, as any operation does it,
 * and asked again. For the loop of the gateway.
 */
final class ReplicationWait implements ReplicationWaitHandle, FanOut.Task<ReplicationOperation, Void> {
  /** So long after the time is over leaders may yet tell how many copies there are. */
  private static final long LAST_WORD_MILLIS = 100;
  private static final long AGAIN_MILLIS = 50;
  /** A batch cannot wait for copies, so it adds a round trip if a write is recent. That pays only where most regions have none. */
  private static final int BATCHED_REGIONS_MIN = 64;

  /** The stores that have all of the data of this key's region, and the {@linkplain ReplicationOperation#voters voters} among them. */
  record Holders(byte[] key, Set<Long> stores, List<VoterCopies> voters) {}

  private final Loop loop;
  private final RegionGateway regions;
  private final int wanted;
  private final IntConsumer told;
  private final Set<Part> open = new LinkedHashSet<>();
  private final List<Holders> holders = new ArrayList<>();
  private int least = Integer.MAX_VALUE;
  private boolean withdrawn;
  private boolean over;
  private boolean flushes;
  private boolean batches;

  /** @param told once: how many copies there are at least; 0: that is not known */
  ReplicationWait(Loop loop, RegionGateway regions, int wanted, IntConsumer told) {
    this.loop = loop;
    this.regions = regions;
    this.wanted = wanted;
    this.told = told;
  }

  /** @param known where regions are, for asking all of them at once: it may be wrong */
  void begin(List<KeyRange> ranges, RouteCache known) {
    batches = ranges.stream().mapToInt(known.map()::countWithin).sum() >= BATCHED_REGIONS_MIN;
    FanOut.over(ranges, known, this).start(_ -> end(least), _ -> end(0));
  }

  @Override
  public LoopPromise<FanOut.Answer<ReplicationOperation>, Void> visit(KeyRange range) {
    return (answered, _) -> {
      Part part = new Part(range, answered);
      open.add(part);
      if (withdrawn) part.look();
      else part.await();
    };
  }

  /** All leaders wait at once, since each must be able to tell its copies when the time is over. */
  @Override
  public int window(int taken) { return Integer.MAX_VALUE; }

  @Override
  public int batchWindow(int taken) { return batches ? Integer.MAX_VALUE : 0; }

  /** A region with too few copies stays a gap, whose visit waits for them. */
  @Override
  public LoopPromise<Map<Integer, FanOut.Answer<ReplicationOperation>>, Void> visitInBatch(List<KeyRange> ranges) {
    List<ReplicationOperation> looks = ranges.stream().map(range -> new ReplicationOperation(range.start(), 0, _ -> {}))
        .toList();
    return (then, failed) -> regions.runInBatch(looks, done -> {
      if (over) return;
      Map<Integer, FanOut.Answer<ReplicationOperation>> answers = new HashMap<>();
      done.stream().forEach(index -> {
        ReplicationOperation look = looks.get(index);
        if (look.stores().size() >= wanted || withdrawn)
          answers.put(index, new FanOut.Answer<>(look, look.rangeEnd()));
      });
      then.accept(answers);
    }, _ -> failed.accept(null));
  }

  @Override
  public boolean take(ReplicationOperation answered, KeyRange covered) {
    least = Math.min(least, answered.stores().size());
    holders.add(new Holders(covered.start(), answered.stores(), answered.voters()));
    return true;
  }

  @Override
  public void withdraw() {
    if (withdrawn || over) return;
    withdrawn = true;
    for (Part part : List.copyOf(open)) if (part.waiting != null) part.waiting.withdraw();
    loop.schedule(LAST_WORD_MILLIS, () -> end(0));
  }

  @Override
  public void leave() {
    over = true;
    for (Part part : List.copyOf(open)) if (part.waiting != null) part.waiting.withdraw();
  }

  /** Once it is told: the stores that have all of the data, region by region. */
  List<Holders> holders() {
    return holders;
  }

  private void end(int copies) {
    if (over) return;
    leave();
    told.accept(copies);
  }

  private void flush() {
    if (flushes) return;
    flushes = true;
    loop.execute(() -> {
      flushes = false;
      regions.flush();
    });
  }

  /** A range that lies in one region, as far as is known. */
  private final class Part {
    private final KeyRange range;
    private final Consumer<FanOut.Answer<ReplicationOperation>> then;
    private ReplicationOperation asked;
    /** Null: it stands nowhere. */
    private WaitHandle waiting;
    private int failures;

    Part(KeyRange range, Consumer<FanOut.Answer<ReplicationOperation>> then) {
      this.range = range;
      this.then = then;
    }

    void await() {
      asked = new ReplicationOperation(range.start(), wanted, this::heard);
      waiting = regions.await(asked);
      flush();
    }

    private void heard(RegionFailure failure) {
      waiting = null;
      if (over) return;
      if (failure == null) answered();
      else if (failures++ == 0) look();
      else loop.schedule(AGAIN_MILLIS, this::look);
    }

    private void look() {
      if (over) return;
      asked = new ReplicationOperation(range.start(), 0, this::looked);
      regions.submit(asked);
      flush();
    }

    private void looked(RegionFailure failure) {
      if (over) return;
      if (failure != null) loop.schedule(AGAIN_MILLIS, this::look);
      else if (asked.stores().size() >= wanted || withdrawn) answered();
      else await();
    }

    private void answered() {
      open.remove(this);
      then.accept(new FanOut.Answer<>(asked, asked.rangeEnd()));
    }
  }
}
