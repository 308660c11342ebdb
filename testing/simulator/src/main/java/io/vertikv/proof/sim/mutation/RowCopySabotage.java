package io.vertikv.proof.sim.mutation;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.GatheredUnit;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.RegionOperation;
import java.util.Map;

/**
 * The two halves of {@link Mutation#COPIED_ROWS_NOT_CHECKED}. A prewrite does not say which of its units were copied, so the store's
 * coordinators note their versions, and its regions report those versions instead of the present ones.
 */
final class RowCopySabotage {
  private RowCopySabotage() {}

  static RegionOperation notingCopies(RegionOperation member, Map<Bytes, Long> versions) {
    return new ForwardingOperation(member) {
      @Override
      public void run(Tx tx) {
        operation.run(tx);
        if (!(tx instanceof GatheredTx batch)) return;
        for (GatheredUnit unit : batch.known().touched()) {
          if (isCopied(unit)) versions.put(Bytes.of(unit.start), unit.commitTs());
          else versions.remove(Bytes.of(unit.start));
        }
      }
    };
  }

  /** As {@link GatheredUnit#reading} has it: only carried and copied units have a negative number. */
  private static boolean isCopied(GatheredUnit unit) {
    return unit.reading < 0 && unit.reading != GatheredUnit.CARRIED;
  }

  static RegionOperation believingCopies(RegionOperation step, Map<Bytes, Long> versions) {
    if (!step.toString().equals(Prewrite.class.getSimpleName())) return step;
    return new ForwardingOperation(step) {
      @Override
      public void run(Tx tx) {
        operation.run(InterceptedTx.of(tx, "version", arguments -> {
          byte[] key = (byte[]) arguments[0];
          return versions.get(Bytes.of(key)) instanceof Long copied ? (Version) () -> copied : tx.version(key);
        }));
      }
    };
  }
}
