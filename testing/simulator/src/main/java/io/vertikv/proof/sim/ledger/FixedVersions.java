package io.vertikv.proof.sim.ledger;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that no transaction commits a row of one replica at a version that already stands for an earlier state of that row. A writer with the earlier
 * state would take the row for unchanged, and overwrite the commit. Clients lose a write only if such a writer is under way during a whole blind
 * transaction on the same key, which is too rare for their histories.
 */
final class FixedVersions {
  /** The last batch whose timestamp stands for a state of the row: as the row's version that was given out, or as that of its commit's record. */
  private final Map<Bytes, Batch> byRow = new HashMap<>();
  /** Null: no row has got such a version. */
  private String violation;

  /** Call it after a run that leaves the open batch with fixed versions, unless that run is a prewrite, which fixes only the version of its record. */
  void note(Batch open) {
    for (KeyState row : open.states) {
      if (row.batch != open) continue;
      Batch earlier = byRow.put(Bytes.of(row.key), open);
      if (earlier != null && row.asOf != 0 && row.asOf == earlier.commitTs)
        violation = "a transaction commits " + Bytes.of(row.key) + " at the version of an earlier state, " + row.asOf;
    }
  }

  /** Call it outside a run, where the region would take the violation for a defect of the operation. */
  void expectNoneReused() {
    check(violation == null, "%s", violation);
  }
}
