package io.vertikv.txn.region;

import io.vertikv.txn.Tx;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Stands for another operation at a region. What that one does is forwarded. Who sent it (request id, lane, origin) and
 * where its outcome goes is for the subclass to say. On the region's loop, or on the worker that runs it.
 */
public abstract class ForwardingOperation implements RegionOperation {
  protected final RegionOperation operation;

  protected ForwardingOperation(RegionOperation operation) { this.operation = operation; }

  @Override
  public Mode mode() { return operation.mode(); }

  @Override
  public void keys(Consumer<byte[]> each) { operation.keys(each); }

  @Override
  public byte[] firstKey() { return operation.firstKey(); }

  @Override
  public byte[] secondKey(UnaryOperator<byte[]> values) { return operation.secondKey(values); }

  @Override
  public void routingKeys(Consumer<byte[]> each) { operation.routingKeys(each); }

  @Override
  public boolean mayNeedOtherKeys() { return operation.mayNeedOtherKeys(); }

  @Override
  public boolean coversRange() { return operation.coversRange(); }

  @Override
  public boolean mayRunLong() { return operation.mayRunLong(); }

  @Override
  public boolean mayComputeMuch() { return operation.mayComputeMuch(); }

  @Override
  public boolean isOfClient() { return operation.isOfClient(); }

  @Override
  public boolean wantsProof() { return operation.wantsProof(); }

  @Override
  public boolean needsValues() { return operation.needsValues(); }

  @Override
  public long asOf() { return operation.asOf(); }

  @Override
  public void run(Tx tx) { operation.run(tx); }

  @Override
  public void released(CommitTimes times) { operation.released(times); }

  @Override
  public byte[] outcome() { return operation.outcome(); }

  @Override
  public void recall(byte[] outcome) { operation.recall(outcome); }

  @Override
  public String toString() { return operation.toString(); }
}
