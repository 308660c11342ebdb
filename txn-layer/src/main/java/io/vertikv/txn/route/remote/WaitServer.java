package io.vertikv.txn.route.remote;

import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.once.RequestId;
import io.vertikv.txn.route.ReplicationOperation;
import io.vertikv.txn.route.RoutedGateway;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Operations of other stores' front ends that wait at this store's replica of a region; on the region's loop. The other half of {@code WaitSender}. They
 * stand in no order with others, and take no place of the operations under way; the region bounds how many there are.
 */
final class WaitServer {
  private static final byte[] WITHDRAWN = OperationResponse.done(new byte[0]);

  private final RoutedGateway.Replica replica;
  private final OperationReader reader;
  /** By their names, in the order of their arrival. */
  private final Map<Name, ServedWait> waiting = new LinkedHashMap<>();

  private record Name(long stream, long sequence) {}

  WaitServer(RoutedGateway.Replica replica, OperationReader reader) {
    this.replica = replica;
    this.reader = reader;
  }

  void asked(long fromStore, WaitRequest ask, Consumer<byte[]> answer) {
    Name name = new Name(ask.stream(), ask.sequence());
    if (ask.withdraws()) {
      ServedWait served = waiting.get(name);
      if (served != null) served.operation.waiter().withdraw();
      answer.accept(WITHDRAWN);
      return;
    }
    boolean copies = ReplicationOperation.isNext(ask.operation());
    RegionOperation read = copies ? ReplicationOperation.read(ask.operation()) : reader.read(ask.operation());
    if (!(read instanceof WaitingOperation operation)) {
      answer.accept(OperationResponse.failed(new RegionFailure.Defect("the operation knows nothing of waiting")));
      return;
    }
    ServedWait served = new ServedWait(fromStore, name, operation, answer);
    waiting.put(name, served);
    replica.door().submit(served);
    replica.door().flush();
  }

  /**
   * All of that store end. Should it live, it hears that and sends them again; those who were served a moment ago keep what they have, since it is
   * remembered under their names.
   */
  void sendBack(long store) {
    for (ServedWait each : List.copyOf(waiting.values())) {
      if (each.store == store) each.operation.waiter().withdraw();
    }
  }

  private final class ServedWait implements RegionOperation {
    private final long store;
    private final Name name;
    private final WaitingOperation operation;
    private final Consumer<byte[]> answer;
    private byte[] outcome;

    ServedWait(long store, Name name, WaitingOperation operation, Consumer<byte[]> answer) {
      this.store = store;
      this.name = name;
      this.operation = operation;
      this.answer = answer;
    }

    @Override
    public Mode mode() { return operation.mode(); }

    @Override
    public void keys(Consumer<byte[]> each) { operation.keys(each); }

    @Override
    public void run(Tx tx) {
      outcome = null;
      operation.run(tx);
    }

    /** What only reads may be done again. */
    @Override
    public RequestId request() {
      return mode() == Mode.READ ? null : new RequestId(name.stream, name.sequence, false);
    }

    /** Encoded once, for the log and for the answer. */
    @Override
    public byte[] outcome() {
      if (outcome == null) outcome = operation.outcome();
      return outcome;
    }

    @Override
    public void recall(byte[] before) { outcome = before; }

    @Override
    public void completed() { end(OperationResponse.done(outcome())); }

    @Override
    public void failed(RegionFailure failure) { end(OperationResponse.failed(failure)); }

    private void end(byte[] told) {
      waiting.remove(name, this);
      answer.accept(told);
    }

    @Override
    public String toString() { return operation.toString(); }
  }
}
