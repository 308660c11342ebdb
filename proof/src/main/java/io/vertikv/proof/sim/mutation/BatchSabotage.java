package io.vertikv.proof.sim.mutation;

import io.vertikv.resp.type.RedisUnits;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.HashSet;
import java.util.Set;

/** An operation over several regions that its batch treats wrongly; see {@link Mutation}. */
final class BatchSabotage extends ForwardingOperation {
  enum Fault {
    /** The coordinator does not know whose pipeline it is in. */
    NO_ORDER,
    /** A unit that it does not name is absent, and nobody looks whether that is true. */
    GUESS_BELIEVED
  }

  private final Fault fault;

  BatchSabotage(RegionOperation operation, Fault fault) {
    super(operation);
    this.fault = fault;
  }

  @Override
  public Lane lane() { return fault == Fault.NO_ORDER ? null : operation.lane(); }

  @Override
  public boolean mayCloseRegions() { return operation.mayCloseRegions(); }

  @Override
  public void run(Tx tx) {
    Set<Bytes> named = new HashSet<>();
    operation.keys(key -> named.add(Bytes.of(key)));
    operation.run(fault == Fault.NO_ORDER ? tx : InterceptedTx.of(tx, "get", arguments -> {
      byte[] key = (byte[]) arguments[0];
      boolean guessed = !named.contains(Bytes.of(RedisUnits.INSTANCE.startOf(key)))
          && tx.execution().writtenIn(KeyRange.prefix(key)).isEmpty();
      return guessed ? null : tx.get(key);
    }));
  }

  @Override
  public void completed() { operation.completed(); }

  @Override
  public void failed(RegionFailure failure) { operation.failed(failure); }
}
