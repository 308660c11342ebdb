package io.vertikv.proof.sim.mutation;

import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.util.function.BooleanSupplier;

/** A transport that drops heartbeats while clients wait for admission, as a queue does that clients keep full. */
record HeartbeatsBehindClients(Transport transport, BooleanSupplier clientsWait) implements Transport {
  @Override
  public void send(long store, GroupMessage message) {
    boolean beats = message.message() instanceof Heartbeat || message.message() instanceof HeartbeatReply;
    if (!beats || !clientsWait.getAsBoolean()) transport.send(store, message);
  }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    transport.request(store, payload, deadlineNanos, reply);
  }

  @Override
  public void flush() { transport.flush(); }
}
