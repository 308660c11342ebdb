package io.vertikv.txn.region;

import io.vertikv.txn.TimestampNeed;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.role.OutcomeCodec;
import io.vertikv.txn.region.role.ReadHints;
import java.util.List;
import java.util.function.Consumer;

/**
 * Stands for another operation at a region, and forwards everything to it. A subclass that implements a role replaces that
 * role. The sub-interfaces of {@link RegionOperation} say how an operation is sent, so they are asked before it is wrapped.
 */
public abstract class ForwardingOperation implements RegionOperation {
  protected final RegionOperation operation;

  protected ForwardingOperation(RegionOperation operation) { this.operation = operation; }

  @Override
  public Mode mode() { return operation.mode(); }

  @Override
  public void keys(Consumer<byte[]> each) { operation.keys(each); }

  @Override
  public void run(Tx tx) { operation.run(tx); }

  @Override
  public void completed() { operation.completed(); }

  @Override
  public void failed(RegionFailure failure) { operation.failed(failure); }

  @Override
  public void routingKeys(Consumer<byte[]> each) { operation.routingKeys(each); }

  @Override
  public void watchedKeys(Consumer<byte[]> each) { operation.watchedKeys(each); }

  @Override
  public Lane lane() { return operation.lane(); }

  @Override
  public long asOf() { return operation.asOf(); }

  @Override
  public List<byte[]> unitsToPrepare() { return operation.unitsToPrepare(); }

  @Override
  public TimestampNeed timestampNeed() { return operation.timestampNeed(); }

  @Override
  public void released(CommitTimes times) { operation.released(times); }

  @Override
  public boolean is(OperationTrait trait) { return operation.is(trait); }

  @Override
  public ReadHints hints() { return this instanceof ReadHints own ? own : operation.hints(); }

  @Override
  public RequestContext context() { return this instanceof RequestContext own ? own : operation.context(); }

  @Override
  public OutcomeCodec codec() { return this instanceof OutcomeCodec own ? own : operation.codec(); }

  @Override
  public String toString() { return operation.toString(); }
}
