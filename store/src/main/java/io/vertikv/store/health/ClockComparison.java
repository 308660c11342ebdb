package io.vertikv.store.health;

import static io.vertikv.store.health.ClusterClock.TOLERANCE_MILLIS;

import io.vertikv.store.health.PeerProbes.Answer;
import io.vertikv.store.loop.TimeTrust;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * Keeps a {@link ClusterClock} at the time of the majority. The time moves forward only as far as the machine clocks of a majority of all stores
 * are ahead of it, and back only as far as those of a majority are behind it. With all answers that is the median. A
 * minority moves nothing, and neither do missing or slow answers.
 *
 * <p>A node that starts has no time to go on from. It takes that of a majority that agrees, or of a peer that has confirmed its own. If there
 * is neither after {@link #ROUNDS_TO_WAIT}, it takes the earliest clock, by which no stored key expires too soon. Used only on the home loop.
 */
public final class ClockComparison {
  private static final int ROUNDS_TO_WAIT = 3;
  /** The time of expiry does not follow a step back of up to this size, so such a step revives no key. */
  private static final long SMALL_STEP_MILLIS_MAX = 5_000;

  private final ClusterClock clock;
  private final PeerProbes probes;
  private final StoreConditions conditions;
  private int roundsWaited;
  /** When the answers first showed a step of the majority that has not been followed yet. */
  private OptionalLong stepSeenNanos = OptionalLong.empty();

  private ClockComparison(ClusterClock clock, PeerProbes probes, StoreConditions conditions) {
    this.clock = clock;
    this.probes = probes;
    this.conditions = conditions;
  }

  /** Before anything reads the clock. A single node follows its machine's clock. */
  public static ClockComparison open(ClusterClock clock, PeerProbes probes,
      StoreConditions conditions, boolean alone) {
    ClockComparison comparison = new ClockComparison(clock, probes, conditions);
    probes.onAnswer(comparison::answered);
    if (alone) clock.setTrust(TimeTrust.CONFIRMED);
    else clock.setTrust(TimeTrust.UNKNOWN);
    return comparison;
  }

  /** Asks all stores at once, instead of in the next round. */
  public void start() {
    probes.probeAll();
    compare();
  }

  public void everySecond() {
    if (clock.trust() == TimeTrust.UNKNOWN) roundsWaited++;
    compare();
  }

  /** A node that has heard no other clock waits again, since it may be elected as soon as it has a link. */
  public void connected() {
    if (clock.wasConfirmed() || !clock.hasOffset() || !probes.answers().isEmpty()) return;
    roundsWaited = 0;
    clock.setTrust(TimeTrust.UNKNOWN);
  }

  /** A clock that agrees with the confirmed time can begin no step, so its answer waits for the comparison of the next round. */
  private void answered(Answer answer) {
    boolean settled = clock.wasConfirmed() && clock.hasOffset() && stepSeenNanos.isEmpty();
    if (!settled || !agrees(offsetOf(answer.status().clocks().systemMillis(), answer))) compare();
  }

  private boolean agrees(ClockOffset machine) {
    return Math.abs(machine.nearest(clock.offsetMillis()) - clock.offsetMillis()) <= TOLERANCE_MILLIS;
  }

  private void compare() {
    boolean alone = clock.wasConfirmed() && !clock.hasOffset();
    if (alone) return;
    if (!clock.hasOffset()) clock.setOffset(clock.machineOffset().least());
    if (clock.wasConfirmed()) follow(probes.answers().values());
    else choose(probes.answers().values());
    checkForDispute(probes.answers().values());
    conditions.set(StoreCondition.CLOCK_OFFSET, describeOffset());
    conditions.set(StoreCondition.TIME_UNDECIDED, describeDisagreement());
  }

  /** Only the answers of a majority end a dispute, so that a broken link does not. */
  private void checkForDispute(Collection<Answer> answers) {
    if (!clock.wasConfirmed() || answers.size() + 1 < majority()) return;
    clock.setDisputed(leadsOfPeers(clock.offsetMillis(), answers).anyMatch(lead -> lead > SMALL_STEP_MILLIS_MAX)
        && !hasMedian(machines(answers)));
  }

  /** A step counts only if later probes show it too: an old answer and a new one may be of clocks that were never wrong together. */
  private void follow(Collection<Answer> answers) {
    long offset = clock.offsetMillis();
    long wanted = nearestToMajority(latestOfPeers(offset, answers), machines(answers));
    if (Math.abs(wanted - offset) <= TOLERANCE_MILLIS) {
      stepSeenNanos = OptionalLong.empty();
      clock.setOffset(wanted);
    } else if (stepSeenNanos.isEmpty()) {
      stepSeenNanos = OptionalLong.of(clock.nanoTime());
      probes.probeAll();
    } else {
      List<Answer> later = answers.stream().filter(each -> each.sentNanos() - stepSeenNanos.getAsLong() >= 0).toList();
      clock.setOffset(nearestToMajority(latestOfPeers(offset, later), machines(later)));
      if (Math.abs(clock.offsetMillis() - offset) > TOLERANCE_MILLIS) stepSeenNanos = OptionalLong.empty();
    }
  }

  /**
   * An even number of clocks may have two medians, far apart, and so may the clocks that answer. Stores that have settled on different times
   * between them take the latest. While a store is silent, only a small step is taken: that is enough against drift, whereas a large one
   * would delete keys by a time that the missing clock may refute.
   */
  private long latestOfPeers(long offset, Collection<Answer> answers) {
    if (answers.size() + 1 < majority()) return offset;
    long leadMax = answers.size() + 1 < probes.stores() ? SMALL_STEP_MILLIS_MAX : Long.MAX_VALUE;
    return offset
        + leadsOfPeers(offset, answers).filter(lead -> lead > TOLERANCE_MILLIS && lead <= leadMax).max().orElse(0);
  }

  /** By how much at least each confirmed peer's time is later than that of this offset. */
  private static LongStream leadsOfPeers(long offset, Collection<Answer> answers) {
    return answers.stream().filter(each -> each.status().clocks().confirmed())
        .mapToLong(each -> offsetOf(each.status().clocks().clusterMillis(), each).least() - offset);
  }

  private void choose(Collection<Answer> answers) {
    List<ClockOffset> machines = machines(answers);
    Optional<ClockOffset> peer = answers.stream().filter(each -> each.status().clocks().confirmed()).findFirst()
        .map(each -> offsetOf(each.status().clocks().clusterMillis(), each));
    if (peer.isPresent()) {
      clock.setOffset(peer.get().nearest(clock.offsetMillis()));
      clock.setTrust(TimeTrust.CONFIRMED);
      return;
    }
    long earliest = machines.stream().mapToLong(ClockOffset::most).reduce(clock.offsetMillis(), Math::min);
    clock.setOffset(nearestToMajority(earliest, machines));
    boolean waitedEnough = machines.size() >= probes.stores() || roundsWaited >= ROUNDS_TO_WAIT;
    if (hasMedian(machines)) clock.setTrust(TimeTrust.CONFIRMED);
    else if (waitedEnough) clock.setTrust(TimeTrust.UNCONFIRMED);
  }

  private long nearestToMajority(long offset, List<ClockOffset> machines) {
    int majority = majority();
    if (machines.size() < majority) return offset;
    return Math.clamp(offset, sorted(machines, ClockOffset::least)[machines.size() - majority],
        sorted(machines, ClockOffset::most)[majority - 1]);
  }

  /** Whether the median is known within the tolerance, whatever the clocks of the silent stores say. */
  private boolean hasMedian(List<ClockOffset> machines) {
    int majority = majority();
    return machines.size() >= majority && sorted(machines, ClockOffset::least)[majority - 1]
        - sorted(machines, ClockOffset::most)[machines.size() - majority] <= TOLERANCE_MILLIS;
  }

  private int majority() { return Math.max(probes.stores(), probes.answers().size() + 1) / 2 + 1; }

  private List<ClockOffset> machines(Collection<Answer> answers) {
    List<ClockOffset> all = new ArrayList<>(List.of(clock.machineOffset()));
    for (Answer each : answers) all.add(offsetOf(each.status().clocks().systemMillis(), each));
    return all;
  }

  private static ClockOffset offsetOf(long wallMillis, Answer answer) {
    return ClockOffset.of(wallMillis, answer.sentNanos(), answer.answeredNanos());
  }

  private static long[] sorted(List<ClockOffset> offsets, ToLongFunction<ClockOffset> bound) {
    return offsets.stream().mapToLong(bound).sorted().toArray();
  }

  private Optional<String> describeOffset() {
    long aheadMillis = clock.machineOffset().nearest(clock.offsetMillis()) - clock.offsetMillis();
    if (Math.abs(aheadMillis) <= TOLERANCE_MILLIS) return Optional.empty();
    return Optional.of("the machine's clock is " + aheadOrBehind(aheadMillis) + " the cluster's time, and is not used");
  }

  private Optional<String> describeDisagreement() {
    if (clock.trust() == TimeTrust.UNKNOWN || hasMedian(machines(probes.answers().values()))) return Optional.empty();
    long own = clock.machineOffset().nearest(clock.offsetMillis());
    for (Map.Entry<Long, Answer> each : probes.answers().entrySet()) {
      ProbedStatus.Clocks clocks = each.getValue().status().clocks();
      long machineAhead = offsetOf(clocks.systemMillis(), each.getValue()).nearest(own) - own;
      if (Math.abs(machineAhead) <= TOLERANCE_MILLIS) continue;
      String detail = "the clock of store " + each.getKey() + " is " + aheadOrBehind(machineAhead)
          + " this machine's, and no majority of the clocks agrees";
      long timeAhead = offsetOf(clocks.clusterMillis(), each.getValue()).nearest(clock.offsetMillis())
          - clock.offsetMillis();
      return Optional.of(Math.abs(timeAhead) <= SMALL_STEP_MILLIS_MAX
          ? detail
          : detail + "; that store's time is " + aheadOrBehind(timeAhead) + " this store's");
    }
    return Optional.empty();
  }

  private static String aheadOrBehind(long aheadMillis) {
    return Math.abs(aheadMillis) + " ms " + (aheadMillis > 0 ? "ahead of" : "behind");
  }
}
