package io.vertikv.resp.pubsub;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.ReplyTarget;
import io.vertikv.store.rpc.Transport.RequestFailure;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Channels over all stores of a cluster. Each store tells the others what it wants to hear of; what is published goes to those that
 * do, from the publisher's loop, in his order. It goes at most once: what a broken connection has lost stays lost.
 */
public final class ClusterChannels implements RequestDispatcher.RequestHandler {
  private static final long ANSWER_NANOS = 2_000_000_000L;
  /** Messages share a request until it is this long. */
  private static final int REQUEST_BYTES = 1 << 20;

  /** Where the last messages came from: a loop in a life of a store. */
  private record Origin(long store, int loop) {}

  private record Last(long life, long number) {}

  private final Transport transport;
  private final Function<Loop, Transport> transports;
  private final long life;
  private final LocalInterests own;
  private final RemoteInterests others = new RemoteInterests();
  private final Publisher outlet;
  private final Map<Origin, Last> heard = new HashMap<>();
  private final LongAdder lost = new LongAdder();

  /**
   * @param home takes what other stores say
   * @param transports of any loop that publishes, and of the home loop
   * @param life of this store: higher after each start
   */
  public ClusterChannels(Channels channels, Loop home, Function<Loop, Transport> transports, long life) {
    this.transports = transports;
    this.life = life;
    transport = transports.apply(home);
    own = new LocalInterests(home, transport, life, others::unreachable);
    outlet = new Publisher(channels, home, Publisher.NO_NUMBER, home::execute);
    channels.spread(this);
  }

  LocalInterests own() { return own; }

  RemoteInterests others() { return others; }

  /**
   * Now and then, on the home loop.
   *
   * @param members all other stores
   */
  public void look(Collection<Long> members) {
    others.retain(members);
    heard.keySet().removeIf(origin -> !members.contains(origin.store));
    own.tellAll(members);
  }

  /** There is a new connection with the store; on the home loop. */
  public void connected(long store) {
    own.connected(store);
  }

  /** Messages that did not reach another store. Any thread. */
  public long lost() {
    return lost.sum();
  }

  /** Made on the loop that uses it, once. @param number of the loop */
  PublicationQueue wayTo(long store, Loop loop, int number) {
    return new StoreQueue(store, loop, transports.apply(loop), number);
  }

  private final class StoreQueue extends PublicationQueue {
    private final long store;
    private final Loop loop;
    private final Transport transport;
    private final int loopNumber;
    /** Their bytes count as under way, which bounds them. */
    private final Queue<Runnable> held = new ArrayDeque<>();
    private final Receipts receipts;
    private long number;

    StoreQueue(long store, Loop loop, Transport transport, int loopNumber) {
      super(loop);
      this.store = store;
      this.loop = loop;
      this.transport = transport;
      this.loopNumber = loopNumber;
      receipts = new Receipts(loop);
    }

    @Override
    boolean isUnconfirmed() { return receipts.areMissing(); }

    @Override
    void whenConfirmed(Runnable task) { receipts.await(task); }

    /** Messages follow this store's earlier subscriptions, so that an answer that is published there finds its subscriber. */
    @Override
    void send(List<Publication> publications, long bytes) {
      Requests requests = new Requests(bytes);
      if (held.isEmpty() && !own.hasUnconfirmed()) {
        sendNow(publications, requests);
        return;
      }
      held.add(() -> sendNow(publications, requests));
      if (held.size() == 1) sendHeldWhenKnown();
    }

    private void sendHeldWhenKnown() {
      int batches = held.size();
      own.whenKnownAt(other -> other == store, loop, () -> {
        for (int i = 0; i < batches; i++) held.remove().run();
        if (!held.isEmpty()) sendHeldWhenKnown();
      });
    }

    private void sendNow(List<Publication> publications, Requests requests) {
      int from = 0;
      int weight = 0;
      for (int i = 0; i < publications.size(); i++) {
        weight += publications.get(i).weight();
        if (weight < REQUEST_BYTES && i < publications.size() - 1) continue;
        requests.send(publications.subList(from, i + 1));
        from = i + 1;
        weight = 0;
      }
      transport.flush();
    }

    /** Those of one turn. */
    private final class Requests {
      private final long bytes;
      private final Receipts.Shipment shipment = receipts.send();
      private int open;

      Requests(long bytes) { this.bytes = bytes; }

      void send(List<Publication> some) {
        open++;
        int messages = some.size();
        transport.request(store, PubSubWire.messages(life, loopNumber, ++number, some), loop.nanoTime() + ANSWER_NANOS,
            new ReplyTarget() {
              @Override
              public void answered(byte[] payload) { over(true); }

              @Override
              public void failed(RequestFailure failure) {
                lost.add(messages);
                own.check(store);
                over(false);
              }
            });
      }

      private void over(boolean confirmed) {
        if (--open > 0) return;
        arrived(bytes);
        receipts.end(shipment, confirmed);
      }
    }
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    switch (PubSubWire.read(payload)) {
      case PubSubWire.Interests told -> {
        // A full list follows a start or a lost connection, after which the sender may lack the subscriptions of this store.
        if (told.form() == PubSubWire.ALL) own.check(fromStore);
        answer.accept(others.take(fromStore, told) ? PubSubWire.TAKEN : PubSubWire.SEND_ALL);
      }
      case PubSubWire.Messages told -> hear(fromStore, told, answer);
    }
    transport.flush();
  }

  /** Older ones than the last come from a connection that has ended: they would be out of order. */
  private void hear(long store, PubSubWire.Messages told, Consumer<byte[]> answer) {
    Origin origin = new Origin(store, told.loop());
    Last last = heard.get(origin);
    boolean late = last != null
        && (told.life() < last.life || told.life() == last.life && told.number() <= last.number);
    outlet.begin();
    if (!late) {
      heard.put(origin, new Last(told.life(), told.number()));
      told.publications().forEach(outlet::toLoops);
    }
    if (!outlet.isCrowded()) {
      answer.accept(PubSubWire.TAKEN);
      return;
    }
    outlet.whenRoom(() -> {
      answer.accept(PubSubWire.TAKEN);
      transport.flush();
    });
  }
}
