package io.vertikv.store.rpc.net;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.TimestampLink;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.link.LoopTransport;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The {@link TimestampLink} of a {@link StoreNetwork}: a transport like that of any loop, which is told of one store only. */
final class SocketTimestampLink implements TimestampLink, Mailbox {
  private final LoopTransport transport;
  private final RequestDispatcher dispatcher = new RequestDispatcher();
  private Map<Long, StoreAddress> addresses = Map.of();
  private long target;

  SocketTimestampLink(LoopTransport transport) { this.transport = transport; }

  LoopTransport links() { return transport; }

  /** Where the other stores are, all of them. */
  void locate(Map<Long, StoreAddress> stores) {
    addresses = stores;
    connectTo(target);
  }

  @Override
  public Loop loop() { return transport.loop(); }

  @Override
  public Transport transport() { return transport; }

  @Override
  public void connectTo(long store) {
    target = store;
    transport.connectTo(addresses.containsKey(store) ? Map.of(store, addresses.get(store)) : Map.of());
  }

  @Override
  public boolean reaches(long store) { return transport.reaches(store); }

  @Override
  public void answerWith(RequestDispatcher.RequestHandler handler) {
    dispatcher.place(RequestKind.TIMESTAMPS, handler);
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    dispatcher.asked(fromStore, payload, answer);
  }

  /** No Raft group runs on a timestamp loop, so none sends messages from there. */
  @Override
  public void received(long fromStore, List<GroupMessage> messages) {}

  @Override
  public void connected(long store) {}

  @Override
  public void disconnected(long store) {}
}
