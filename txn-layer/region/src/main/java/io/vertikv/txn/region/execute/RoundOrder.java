package io.vertikv.txn.region.execute;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Knows the writes of a store that wait for their commit, and lets the loops take turns with their {@link Rounds}. Most of a round's cost
 * does not depend on its size, and all loops share one log. So few large rounds take less time than those of several loops at once.
 *
 * <p>While rounds wait for the processors ({@link RoundTimes}), the next round also waits for the clients that the last one has answered. Without that
 * <em>gathering</em>, clients fall into groups that take turns, and each group pays for rounds of its own. Any thread.
 */
public final class RoundOrder {
  /** With the writes of fewer clients in flight, further writes start at once. So a lone client never waits, with a pipeline either. */
  static final int CLIENTS_MIN = 4;
  /** The longest wait for a round while the processors are not the limit. The replicas may be far away, slow or lost. */
  static final int WAIT_MILLIS = 3;
  /** Otherwise a loop may have to wait for a round of another loop, a gathering and a round that is slower than usual. */
  private static final int WAIT_EXCESSES = 3;
  static final int WAIT_MILLIS_MAX = 50;
  static final int GATHERING_MILLIS_MAX = 2;
  /** The last of so many writes is not awaited, because its client may go elsewhere. */
  private static final int UNAWAITED_PART = 8;

  /** A wait until the store has so many writes for its next round. */
  static final class Gathering {
    private final int writes;
    private final long millisMax;

    private Gathering(int writes, long millisMax) {
      this.writes = writes;
      this.millisMax = millisMax;
    }

    long millisMax() { return millisMax; }
  }

  /** The loops that wait for their turn, the earliest first. */
  private final SequencedSet<Rounds> waiting = new LinkedHashSet<>();
  /** Rises when the writes in flight are given up. */
  private long era = 1;
  private final RoundTimes times = new RoundTimes();
  private int regionsInFlight;
  private int writesInFlight;
  private int writesWaiting;
  /** Null: none is under way. */
  private Gathering gathering;
  /** One bit of a hash for each client of those writes. */
  private long clients;
  /** A coordinator is about to send the steps of a batch, which need a round anyway. */
  private boolean batchExpected;
  private volatile boolean crowded;

  /** Whether further writes should wait for those in flight, for a gathering, or for an expected batch. */
  boolean isCrowded() {
    return crowded;
  }

  /** Called by a coordinator that has answered many clients, and waits for their next commands. */
  public synchronized void expectBatch() {
    batchExpected = true;
    crowded = true;
  }

  /** The expected steps are on their way to the regions. All loops join their round. */
  public synchronized void batchSent() {
    batchExpected = false;
    beginAll();
  }

  private void beginAll() {
    gathering = null;
    updateCrowded();
    while (!waiting.isEmpty()) waiting.removeFirst().hasTurn();
  }

  synchronized long waitMillisMax() {
    return Math.min(WAIT_MILLIS + WAIT_EXCESSES * times.excessMillis(), WAIT_MILLIS_MAX);
  }

  synchronized void took(long nanos, long nowNanos) { times.add(nanos, nowNanos); }

  synchronized void addWaiting(int writes) {
    writesWaiting += writes;
    if (gathering != null && writesWaiting >= gathering.writes) beginAll();
  }

  /** Does nothing if the gathering has ended already. */
  synchronized void end(Gathering late) {
    if (gathering == late) beginAll();
  }

  /** The loop will be told of its turn, unless it leaves before. */
  synchronized void await(Rounds loop) {
    waiting.add(loop);
    advance();
  }

  /** The loop begins a round with its waiting writes. */
  synchronized void leave(Rounds loop, int writes) {
    waiting.remove(loop);
    writesWaiting -= writes;
  }

  /**
   * A region has proposed writes. Returns the era in which they count.
   *
   * @param earlierEra of the region's writes that are in flight already; 0: there are none
   */
  synchronized long proposed(long earlierEra, int writes, long clientBits) {
    writesInFlight += writes;
    if (earlierEra != era) regionsInFlight++;
    clients |= clientBits;
    updateCrowded();
    return era;
  }

  /** A region with writes of this era has nothing uncommitted any more. Returns a gathering that the caller must {@link #end} in time, or null. */
  synchronized Gathering settled(long ofEra) {
    if (ofEra != era || --regionsInFlight > 0) return null;
    Gathering begun = crowded && !batchExpected && gathering == null ? nextGathering() : null;
    if (begun != null) gathering = begun;
    clearInFlight();
    advance();
    return begun;
  }

  /** Null: a larger round would gain nothing. */
  private Gathering nextGathering() {
    int writes = writesInFlight + writesWaiting;
    writes -= writes / UNAWAITED_PART;
    long millis = Math.min(times.excessMillis(), GATHERING_MILLIS_MAX);
    return millis > 0 && writes > writesWaiting && writes < Rounds.WRITES_ENOUGH ? new Gathering(writes, millis) : null;
  }

  /** The writes in flight are late. A region without a majority must not go on delaying the others. */
  synchronized void giveUp() {
    era++;
    batchExpected = false;
    gathering = null;
    clearInFlight();
  }

  /** Gives the turn to the next loop, if no round is in flight. */
  synchronized void advance() {
    if (!crowded && !waiting.isEmpty()) waiting.removeFirst().hasTurn();
  }

  private void clearInFlight() {
    regionsInFlight = 0;
    writesInFlight = 0;
    clients = 0;
    updateCrowded();
  }

  private void updateCrowded() {
    crowded = batchExpected || gathering != null || Long.bitCount(clients) >= CLIENTS_MIN;
  }
}
