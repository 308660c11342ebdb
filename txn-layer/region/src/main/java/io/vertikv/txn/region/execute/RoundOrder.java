package io.vertikv.txn.region.execute;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Knows the writes of a store that wait for their commit, and lets the loops take turns with their {@link Rounds}. Most of a round's cost
 * does not depend on its size, and all loops share one log. So few large rounds take less time than those of several loops at once. Any
 * thread.
 */
public final class RoundOrder {
  /** With the writes of fewer clients in flight, further writes start at once. So a lone client never waits, with a pipeline either. */
  static final int CLIENTS_MIN = 4;

  /** The loops that wait for their turn, the earliest first. */
  private final SequencedSet<Rounds> waiting = new LinkedHashSet<>();
  /** Rises when the writes in flight are given up. */
  private long era = 1;
  private int regionsInFlight;
  /** One bit of a hash for each client of those writes. */
  private long clients;
  /** A coordinator is about to send the steps of a batch, which need a round anyway. */
  private boolean batchExpected;
  private volatile boolean crowded;

  /** Whether further writes should wait for those in flight, or for an expected batch. */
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
    updateCrowded();
    while (!waiting.isEmpty()) waiting.removeFirst().hasTurn();
  }

  /** The loop will be told of its turn, unless it leaves before. */
  synchronized void await(Rounds loop) {
    waiting.add(loop);
    advance();
  }

  synchronized void leave(Rounds loop) { waiting.remove(loop); }

  /**
   * A region has proposed writes. Returns the era in which they count.
   *
   * @param earlierEra of the region's writes that are in flight already; 0: there are none
   */
  synchronized long proposed(long earlierEra, long clientBits) {
    if (earlierEra != era) regionsInFlight++;
    clients |= clientBits;
    updateCrowded();
    return era;
  }

  /** A region with writes of this era has nothing uncommitted any more. */
  synchronized void settled(long ofEra) {
    if (ofEra != era || --regionsInFlight > 0) return;
    clearInFlight();
    advance();
  }

  /** The writes in flight are late. A region without a majority must not go on delaying the others. */
  synchronized void giveUp() {
    era++;
    batchExpected = false;
    clearInFlight();
  }

  /** Gives the turn to the next loop, if no round is in flight. */
  synchronized void advance() {
    if (!crowded && !waiting.isEmpty()) waiting.removeFirst().hasTurn();
  }

  private void clearInFlight() {
    regionsInFlight = 0;
    clients = 0;
    updateCrowded();
  }

  private void updateCrowded() {
    crowded = batchExpected || Long.bitCount(clients) >= CLIENTS_MIN;
  }
}
