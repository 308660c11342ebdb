package io.vertikv.txn.route.remote;

import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.ReplicationOperation;
import io.vertikv.txn.route.wire.OperationReader;
import io.vertikv.txn.route.wire.OperationResponse;
import io.vertikv.txn.route.wire.WaitRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Operations of other stores' front ends that wait at the regions of one loop; on that loop. The other half of {@code RemoteWait}. They
 * stand in no order with others, and take no place of the operations under way; the region bounds how many there are.
 */
final class WaitServer {
  private static final byte[] WITHDRAWN = OperationResponse.done(new byte[0]);

  private final OperationReader reader;
  /** By their names, in the order of their arrival. */
  private final Map<Name, ServedWait> waiting = new LinkedHashMap<>();

  private record Name(long stream, long sequence) {}

  WaitServer(OperationReader reader) { this.reader = reader; }

  void asked(long fromStore, WaitRequest ask, LocalReplica replica, Consumer<byte[]> answer) {
    Name name = new Name(ask.stream(), ask.sequence());
    if (ask.withdraws()) {
      ServedWait served = waiting.get(name);
      if (served != null) served.waiter.withdraw();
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
    replica.gateway().submit(served);
    replica.gateway().flush();
  }

  /**
   * All of that store end. Should it live, it hears that and sends them again; those who were served a moment ago keep what they have, since it is
   * remembered under their names.
   */
  void sendBack(long store) {
    for (ServedWait each : List.copyOf(waiting.values())) {
      if (each.store == store) each.waiter.withdraw();
    }
  }

  private final class ServedWait extends RemoteOperation {
    private final long store;
    private final Name name;
    private final Waiter waiter;
    private final boolean mayBeRepeated;
    private final Consumer<byte[]> answer;

    ServedWait(long store, Name name, WaitingOperation operation, Consumer<byte[]> answer) {
      super(operation);
      this.store = store;
      this.name = name;
      this.waiter = operation.waiter();
      mayBeRepeated = operation.mayBeRepeated();
      this.answer = answer;
    }

    /** Its client has asked to wait: it is not refused because another operation takes long. */
    @Override
    public boolean is(OperationTrait trait) { return trait != OperationTrait.OF_CLIENT && operation.is(trait); }

    @Override
    public RequestId request() {
      return mayBeRepeated ? null : new RequestId(name.stream, name.sequence, false);
    }

    @Override
    public Origin origin() { return Origin.ofReceived(store, operation); }

    @Override
    public void completed() { end(OperationResponse.done(this)); }

    @Override
    public void failed(RegionFailure failure) { end(OperationResponse.failed(failure)); }

    private void end(byte[] told) {
      waiting.remove(name, this);
      answer.accept(told);
    }

  }
}
