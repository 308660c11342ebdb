package io.vertikv.server.store;

import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Mailbox;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** A mailbox where somebody else hears of new connections, too. */
record ConnectionMailbox(Mailbox mailbox, LongConsumer connections) implements Mailbox {
  @Override
  public void received(long fromStore, List<GroupMessage> messages) { mailbox.received(fromStore, messages); }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    mailbox.asked(fromStore, payload, answer);
  }

  @Override
  public void connected(long store) {
    mailbox.connected(store);
    connections.accept(store);
  }

  @Override
  public void disconnected(long store) { mailbox.disconnected(store); }
}
