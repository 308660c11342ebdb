package io.vertikv.proof.decoders;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives a decoder the inputs of consecutive seeds. The decoder must accept each one or refuse it with an error of its own kind, allocate
 * no more than its bound, and end. It runs on a thread of its own, which the caller's thread watches.
 */
final class DecoderJudge {
  /** Java's default on Linux for x86-64, and the smallest stack on which a node decodes. */
  private static final long STACK_BYTES = 1 << 20;
  private static final Duration WATCH_PAUSE = Duration.ofMillis(20);
  private static final Duration FULL_HEAP_PAUSE = Duration.ofSeconds(1);
  /** An input is limited in processor time, so that a busy machine fails none. One that only waits gets so many times as long. */
  private static final int WAITING_FACTOR = 10;
  private static final int FRAMES_SHOWN = 8;
  private static final int REPEATS_MIN = 64;
  private static final int REPEATED_BYTES_MAX = 32;
  private static final int RESERVE_BYTES = 4 << 20;
  private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  /**
   * The inputs of one run. It ends with the inputs or the time, whichever comes first.
   *
   * @param inputTimeMax of the processor, for one input
   */
  record Plan(long firstSeed, long inputs, Duration time, Duration inputTimeMax) {}

  /** @param thrown null: the input was accepted */
  private record Outcome(Throwable thrown, long allocatedBytes) {}

  private final TestedDecoder decoder;
  private final Plan plan;
  private final DecoderTally tally = new DecoderTally();
  /** Null between two inputs. */
  private volatile SampleDamage.Damaged running;
  private volatile boolean abandoned;
  /** Room for the report of a full heap, which may stay full. Null once the heap was full. */
  private byte[] reserve = new byte[RESERVE_BYTES];

  private DecoderJudge(TestedDecoder decoder, Plan plan) {
    this.decoder = decoder;
    this.plan = plan;
  }

  /**
   * An input that fills the heap or does not end is the last one. Java cannot stop a thread, so that is interrupted and left behind.
   * The launcher starts this trial without the flags that end Java on a full heap.
   */
  static DecoderTally judge(TestedDecoder decoder, Plan plan) throws InterruptedException {
    return new DecoderJudge(decoder, plan).run();
  }

  private DecoderTally run() throws InterruptedException {
    FutureTask<Void> inputs = new FutureTask<>(this::judgeInputs, null);
    Thread thread = Thread.ofPlatform().name("decoder").daemon().stackSize(STACK_BYTES).start(inputs);
    try {
      if (awaitEndDespiteFullHeap(thread)) inputs.get();
      return tally;
    } catch (ExecutionException broken) {
      throw new IllegalStateException("the judge has failed", broken);
    } finally {
      abandoned = true;
      thread.interrupt();
    }
  }

  /** The error of a full heap may reach this thread first. The decoder's thread gets its own with its next allocation. */
  private boolean awaitEndDespiteFullHeap(Thread thread) throws InterruptedException {
    while (true) {
      try {
        return awaitEnd(thread);
      } catch (OutOfMemoryError _) {
        if (thread.join(FULL_HEAP_PAUSE)) return true;
      }
    }
  }

  /** Returns false if an input does not end. */
  private boolean awaitEnd(Thread thread) throws InterruptedException {
    SampleDamage.Damaged watched = null;
    long sinceNanos = 0;
    long sinceProcessorNanos = 0;
    long limitNanos = plan.inputTimeMax().toNanos();
    while (!thread.join(WATCH_PAUSE)) {
      SampleDamage.Damaged now = running;
      long processorNanos = THREADS.getThreadCpuTime(thread.threadId());
      if (now == null || watched == null || now.seed() != watched.seed()) {
        watched = now;
        sinceNanos = System.nanoTime();
        sinceProcessorNanos = processorNanos;
      } else if (processorNanos - sinceProcessorNanos > limitNanos
          || System.nanoTime() - sinceNanos > WAITING_FACTOR * limitNanos) {
        tally.fail(new DecoderTally.Fault(now, "time", "does not end" + frames(thread.getStackTrace())));
        return false;
      }
    }
    return true;
  }

  private void judgeInputs() {
    long beganNanos = System.nanoTime();
    for (long done = 0; done < plan.inputs() && !abandoned && reserve != null; done++) {
      judgeSeed(plan.firstSeed() + done);
      if (System.nanoTime() - beganNanos > plan.time().toNanos()) return;
    }
  }

  /** Samples come from the product's encoders, so making an input can fail too. */
  private void judgeSeed(long seed) {
    SampleDamage.Damaged damaged = SampleDamage.Damaged.unmade(seed);
    try {
      damaged = SampleDamage.of(decoder, seed);
      judgeInput(damaged);
    } catch (RuntimeException | Error thrown) {
      if (thrown instanceof OutOfMemoryError) reserve = null;
      tally.fail(foreignError(damaged, thrown));
    }
  }

  private void judgeInput(SampleDamage.Damaged damaged) {
    long bytesMax = decoder.memory().bytesMax(damaged.input().bytes().length) + damaged.sample().extraBytes();
    Outcome outcome = decode(damaged);
    // The first call of some code also loads classes and fills their tables.
    if (isOwn(outcome) && outcome.allocatedBytes() > bytesMax / 2) outcome = decode(damaged);
    if (abandoned) return;
    tally.allocated((double) outcome.allocatedBytes() / bytesMax);
    if (!isOwn(outcome)) tally.fail(foreignError(damaged, outcome.thrown()));
    else if (outcome.allocatedBytes() > bytesMax)
      tally.fail(beyondBound(damaged, outcome.allocatedBytes(), bytesMax));
    else if (outcome.thrown() == null) tally.accept();
    else tally.refuse(outcome.thrown());
  }

  private boolean isOwn(Outcome outcome) { return outcome.thrown() == null || decoder.isOwnError(outcome.thrown()); }

  private Outcome decode(SampleDamage.Damaged damaged) {
    running = damaged;
    long before = THREADS.getCurrentThreadAllocatedBytes();
    try {
      damaged.sample().call().decode(damaged.input());
      return new Outcome(null, THREADS.getCurrentThreadAllocatedBytes() - before);
    } catch (Throwable thrown) {
      if (thrown instanceof OutOfMemoryError) reserve = null;
      return new Outcome(thrown, THREADS.getCurrentThreadAllocatedBytes() - before);
    } finally {
      running = null;
    }
  }

  private static DecoderTally.Fault beyondBound(SampleDamage.Damaged damaged, long bytes, long bytesMax) {
    return new DecoderTally.Fault(damaged,
        "memory " + damaged.sample().variant() + repeatedBytes(damaged.input().bytes()),
        "allocates " + bytes + " bytes, " + 100 * bytes / bytesMax + " % of its bound of " + bytesMax,
        (double) bytes / bytesMax);
  }

  /** The bytes that make up most of a long input. An allocation has no stack trace, so these tell one cause from another. */
  private static List<Integer> repeatedBytes(byte[] input) {
    int[] counts = new int[1 << Byte.SIZE];
    for (byte each : input) counts[Byte.toUnsignedInt(each)]++;
    int countMin = Math.max(REPEATS_MIN, input.length / REPEATED_BYTES_MAX);
    return IntStream.range(0, counts.length).filter(each -> counts[each] >= countMin).boxed().toList();
  }

  private static DecoderTally.Fault foreignError(SampleDamage.Damaged damaged, Throwable thrown) {
    // A stack overflows at any frame of the recursion.
    String place = thrown instanceof StackOverflowError
        ? damaged.sample().variant()
        : Stream.of(thrown.getStackTrace()).filter(frame -> frame.getClassName().startsWith("io.vertikv.")).limit(2)
            .toList().toString();
    return new DecoderTally.Fault(damaged, thrown.getClass().getName() + place + DecoderTally.withoutDetails(thrown),
        "throws " + thrown + frames(thrown.getStackTrace()));
  }

  private static String frames(StackTraceElement[] stack) {
    return Stream.of(stack).limit(FRAMES_SHOWN).map(frame -> "\n    at " + frame).collect(Collectors.joining());
  }
}
