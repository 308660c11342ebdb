package io.vertikv.proof.sim.mutation;

import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Effects;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.RegionOperation;
import java.util.List;

/** A prewrite whose region shows the writes of its share at once, without waiting for the rest of the window; see {@link Mutation}. */
final class ShareSabotage extends ForwardingOperation {
  private ShareSabotage(RegionOperation step) { super(step); }

  static RegionOperation of(RegionOperation operation) {
    return operation.toString().equals(Prewrite.class.getSimpleName()) ? new ShareSabotage(operation) : operation;
  }

  @Override
  public void run(Tx tx) {
    operation.run(InterceptedTx.of(tx, "hold", arguments -> {
      byte[] key = (byte[]) arguments[0];
      TransactionRecord record = TransactionRecord.decode(tx.get(key));
      // At a standby, each record but the one beside the checkpoint comes from a share.
      boolean early = !record.isPrimary() && WriteFence.writerOf(tx.region().settings()) != WriteFence.CLIENTS;
      for (Effects.Write write : early ? record.effects().writes() : List.<Effects.Write>of())
        if (write.value() != null) tx.put(write.key(), write.value());
      LeaderDuties.of(tx).participant().hold(key, early ? List.of() : record.held(), (Participant.Reach) arguments[2]);
      return null;
    }));
  }
}
