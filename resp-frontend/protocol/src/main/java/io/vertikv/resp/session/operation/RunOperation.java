package io.vertikv.resp.session.operation;

import io.vertikv.resp.session.FrontEnd;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.region.role.OutcomeCodec;
import io.vertikv.txn.region.role.ReadHints;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Presents an {@link OperationRun} to a region. Subclasses say where the outcome goes. */
abstract class RunOperation<R extends OperationRun> implements RegionOperation, ReadHints, OutcomeCodec {
  final FrontEnd frontEnd;
  final R run;
  private final Loop clock;

  RunOperation(FrontEnd frontEnd, Loop clock, R run) {
    this.frontEnd = frontEnd;
    this.clock = clock;
    this.run = run;
  }

  long replyBytesMax() { return frontEnd.config().limits().outputBytesMax(); }

  @Override
  public Mode mode() { return run.mode(); }

  @Override
  public void keys(Consumer<byte[]> each) { run.keys(frontEnd.databases().latest(), each); }

  @Override
  public byte[] firstKey() { return run.firstKey(frontEnd.databases().latest()); }

  @Override
  public byte[] secondKey(UnaryOperator<byte[]> values) { return run.secondKey(frontEnd.databases().latest(), values); }

  @Override
  public void routingKeys(Consumer<byte[]> each) { run.routingKeys(frontEnd.databases().latest(), each); }

  @Override
  public void watchedKeys(Consumer<byte[]> each) { run.watchedKeys(frontEnd.databases().latest(), each); }

  @Override
  public boolean is(OperationTrait trait) { return run.is(trait); }

  @Override
  public long asOf() { return run.asOf(); }

  @Override
  public void run(Tx tx) {
    long start = clock.nanoTime();
    run.run(tx, frontEnd.databases(), frontEnd.events(), replyBytesMax());
    run.took(clock.nanoTime() - start);
  }

  @Override
  public byte[] outcome() { return run.outcome(); }

  @Override
  public byte[] outcomeAfter(byte[] head) { return run.outcomeAfter(head); }

  @Override
  public void recall(byte[] outcome) { OperationCodec.recall(outcome, run::readOutcome); }

  @Override
  public String toString() { return run.toString(); }
}
