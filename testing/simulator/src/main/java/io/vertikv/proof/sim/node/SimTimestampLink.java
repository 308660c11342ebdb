package io.vertikv.proof.sim.node;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.TimestampLink;
import io.vertikv.store.rpc.Transport;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** The timestamp loop of one incarnation of a store. It answers all requests for timestamps but relayed ones, whichever loop has sent them. */
final class SimTimestampLink implements TimestampLink {
  private final SimLoop loop;
  private final Transport transport;
  private final LongPredicate connected;
  private RequestDispatcher.RequestHandler handler;
  private long target;

  SimTimestampLink(SimLoop loop, Transport transport, LongPredicate connected) {
    this.loop = loop;
    this.transport = transport;
    this.connected = connected;
  }

  void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    loop.receive(1, payload.length, () -> handler.asked(fromStore, payload, answer));
  }

  @Override
  public Loop loop() { return loop; }

  @Override
  public Transport transport() { return transport; }

  @Override
  public void connectTo(long store) {
    loop.expectInLoop();
    target = store;
  }

  @Override
  public boolean reaches(long store) {
    loop.expectInLoop();
    return store == target && connected.test(store);
  }

  @Override
  public void answerWith(RequestDispatcher.RequestHandler server) { handler = server; }
}
