package io.vertikv.proof.sim.ledger;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.DirectRead;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.ReplicationWaitHandle;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The base of the simulator's wrappers around a router. It passes on every method: a default of the interface would silently keep a path of
 * the product out of all seeds.
 */
public abstract class ForwardingGateway implements RegionGateway {
  private final RegionGateway gateway;

  protected ForwardingGateway(RegionGateway gateway) { this.gateway = gateway; }

  @Override
  public void submit(RegionOperation operation) { gateway.submit(operation); }

  @Override
  public void submitWalk(RegionOperation operation) { gateway.submitWalk(operation); }

  @Override
  public boolean readNow(DirectRead read) { return gateway.readNow(read); }

  @Override
  public Predicate<DirectRead> readerForThread(RandomGenerator random) { return gateway.readerForThread(random); }

  @Override
  public void runInBatch(List<? extends RegionOperation> operations, Consumer<BitSet> then,
      Consumer<RegionFailure> failed) {
    gateway.runInBatch(operations, then, failed);
  }

  @Override
  public KeyRange ledHere(byte[] key) { return gateway.ledHere(key); }

  @Override
  public void flush() { gateway.flush(); }

  @Override
  public WaitHandle await(WaitingOperation operation) { return gateway.await(operation); }

  @Override
  public ReplicationWaitHandle awaitCopies(Lane lane, int wanted, IntConsumer told) {
    return gateway.awaitCopies(lane, wanted, told);
  }

  @Override
  public ReplicationWaitHandle awaitDisks(Lane lane, int wanted, IntConsumer told) {
    return gateway.awaitDisks(lane, wanted, told);
  }

  @Override
  public void submitAgain(RegionOperation operation, RequestId name) { gateway.submitAgain(operation, name); }

  @Override
  public RegionGateway steps() { return gateway.steps(); }

  @Override
  public OpenTransaction begin() { return gateway.begin(); }
}
