package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.region.RegionFailure;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides which units a {@link Member} may leave to their leaders. A share that a region has refused runs at the coordinator in the next attempt,
 * which can read in pages, lock the units, and report a command's error. On the coordinator's loop.
 */
final class Delegation {
  /** A refusal after so many lost attempts ends all delegation: a joint commit finds only one refusal in each attempt. */
  private static final int LOSSES_MAX = 2;

  private final Coordinator home;
  private final Set<Bytes> refused = new HashSet<>();
  private boolean ended;

  Delegation(Coordinator home) { this.home = home; }

  /** A region that may lack a leader is read first. Otherwise the other regions would hold their units while the prewrite waits. */
  boolean allows(byte[] unit) {
    return !ended && (refused.isEmpty() || !refused.contains(Bytes.of(unit))) && !home.answers().isSilentAt(unit);
  }

  /** @param failure null: the part has a verdict */
  void notPrepared(Prewrite part, RegionFailure failure, int losses) {
    if (part.delegated().isEmpty()) return;
    if (failure instanceof RegionFailure.Unavailable || failure instanceof RegionFailure.Unknown) {
      home.answers().silent(home.regionOf(part.key()));
    } else if (failure == null && part.verdict() != Prewrite.Verdict.CLOSED) {
      for (Held unit : part.delegated()) refused.add(Bytes.of(unit.key()));
      ended |= losses >= LOSSES_MAX;
    }
  }
}
