package io.vertikv.store.rpc.link;

import io.netty.util.collection.LongObjectHashMap;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Mailbox;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One loop's end of the wire: a link to every other store that is known, and the links that other stores' loops have made
 * with this loop. One timer beats for all of them. Everything runs on the loop, but {@link #exchange} and {@link #loop}.
 */
public final class LoopTransport implements Transport {
  private static final Span NO_REST = Span.whole(new byte[0]);
  private static final Logger LOG = LoggerFactory.getLogger(LoopTransport.class);

  /** A flush lets later tasks pass so many times while they still send: a socket's task starts the router's, which starts the regions'. */
  private static final int FLUSH_DEFERRALS_MAX = 3;

  private record CrossAnswer(IncomingLink link, long number, byte[] payload) {}

  private final Exchange exchange;
  private final int index;
  private final Loop loop;
  private final Dialer dialer;
  private final RandomGenerator random;
  private final DeadlineWheel deadlines;
  private final GuardedCalls affairs;
  private final LongObjectHashMap<OutgoingLink> outgoing = new LongObjectHashMap<>();
  private final List<IncomingLink> incoming = new ArrayList<>();
  /** Answers that this loop has given and that leave on another loop's links. */
  private final List<List<CrossAnswer>> crossAnswers = new ArrayList<>();
  private Mailbox mailbox;
  private Loop.Cancellable beat;
  private final RefusalLog refusals = new RefusalLog(LOG::warn);
  private final Runnable flushTask = this::flushAtEndOfTurn;
  private volatile boolean blocked;
  private volatile long beatNanos;
  private boolean stopped;
  /** Something was queued since the flush task last ran. */
  private boolean queued;
  private boolean flushScheduled;
  private int flushDeferrals;

  /**
   * Attaches itself to the exchange.
   *
   * @param index of the loop among the store's loops
   */
  public LoopTransport(Exchange exchange, int index, Loop loop, Dialer dialer, RandomGenerator random) {
    this.exchange = exchange;
    this.index = index;
    this.loop = loop;
    this.dialer = dialer;
    this.random = random;
    this.deadlines = new DeadlineWheel(loop);
    this.affairs = new GuardedCalls(loop);
    for (int i = 0; i < exchange.loops(); i++) crossAnswers.add(new ArrayList<>());
    exchange.attach(this);
  }

  Exchange exchange() { return exchange; }

  int index() { return index; }

  /** Any thread. It lasts until the loop has run the tasks that it has. */
  void markBlocked() {
    blocked = true;
    loop.execute(() -> blocked = false);
  }

  /**
   * Whether a link has found that this loop runs none of its tasks. Links drop the messages for a blocked loop, so that finding takes longer than a
   * link's whole silence. Any thread.
   */
  boolean isBlocked() { return blocked; }

  /**
   * Whether this loop has sent no heartbeats for half of the silence after which other stores end a link. Unlike {@link #isBlocked}, this needs no request and
   * is also true after a short pause, so it only decides which loop gets a new connection. Any thread, after the start.
   */
  public boolean isLateWithHeartbeats() {
    long silenceNanos = TimeUnit.MILLISECONDS.toNanos(exchange.config().intervals().silenceMillis());
    return loop.nanoTime() - beatNanos > silenceNanos / 2;
  }

  public Loop loop() { return loop; }

  DeadlineWheel deadlines() { return deadlines; }

  GuardedCalls affairs() { return affairs; }

  /** Call it on every loop before any connection is accepted or made. */
  public void start(Mailbox receiver) {
    mailbox = receiver;
    beatLater();
  }

  /** Ends all links: requests that wait fail, and nothing arrives any more. */
  public void stop() {
    writeSockets();
    stopped = true;
    if (beat != null) beat.cancel();
    for (OutgoingLink link : List.copyOf(outgoing.values())) link.stop();
    outgoing.clear();
    for (IncomingLink link : List.copyOf(incoming)) link.end();
  }

  /** Where the other stores are, all of them: links to others end, new ones are made. */
  public void connectTo(Map<Long, StoreAddress> stores) {
    if (stopped) return;
    for (long store : List.copyOf(outgoing.keySet())) {
      if (!stores.containsKey(store)) outgoing.remove(store).stop();
    }
    stores.forEach(this::connectTo);
  }

  private void connectTo(long store, StoreAddress address) {
    if (store == exchange.self().store()) return;
    OutgoingLink link = outgoing.get(store);
    if (link != null) {
      link.moveTo(address);
      return;
    }
    link = new OutgoingLink(this, store, address, dialer, random);
    outgoing.put(store, link);
    link.dial();
  }

  void greeted(StoreIdentity other) {
    OutgoingLink link = outgoing.get(other.store());
    if (link != null) link.greeted(other.incarnation());
  }

  /** True when messages to the store have a way at this moment. */
  public boolean reaches(long store) {
    OutgoingLink link = outgoing.get(store);
    return link != null && link.isOpen();
  }

  /** Another store's loop has connected; the connection reports to what is returned. */
  public LinkConnection.Events accept(LinkConnection connection) {
    IncomingLink link = new IncomingLink(this, connection);
    incoming.add(link);
    if (stopped) {
      link.end();
    } else if (incoming.size() > exchange.config().limits().linksMax()) {
      refused(connection.remote(), "there are " + (incoming.size() - 1) + " already, which is the limit");
      link.end();
    }
    return link;
  }

  @Override
  public void send(long store, GroupMessage message) {
    queued = true;
    OutgoingLink link = outgoing.get(store);
    if (link != null && link.send(message)) exchange.counters().messagesSent.increment();
    else exchange.counters().messagesDropped.increment();
  }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    request(store, payload, NO_REST, deadlineNanos, reply);
  }

  @Override
  public void request(long store, byte[] head, Span rest, long deadlineNanos, ReplyTarget reply) {
    requireFits(head.length + rest.length());
    OutgoingLink link = outgoing.get(store);
    if (link != null) {
      queued = true;
      link.request(head, rest, deadlineNanos, reply);
    } else {
      exchange.counters().requestsNotSent.increment();
      loop.execute(() -> reply.failed(RequestFailure.NOT_SENT));
    }
  }

  @Override
  public void flush() {
    if (flushScheduled || !queued) return;
    flushScheduled = true;
    flushDeferrals = 0;
    loop.execute(flushTask);
  }

  /** True while what was flushed may still wait for the end of the turn. It must not take the room of later messages in a link's queue. */
  boolean isFlushDeferred() {
    return flushScheduled;
  }

  /** A socket write costs more than many messages, here and at the store that it wakes. */
  private void flushAtEndOfTurn() {
    boolean stillSending = queued;
    queued = false;
    if (stillSending && flushDeferrals++ < FLUSH_DEFERRALS_MAX) {
      loop.execute(flushTask);
      return;
    }
    flushScheduled = false;
    writeSockets();
  }

  private void writeSockets() {
    for (OutgoingLink link : outgoing.values()) link.flush();
    for (int i = 0; i < crossAnswers.size(); i++) {
      if (!crossAnswers.get(i).isEmpty()) crossOver(i);
    }
    for (int i = 0; i < incoming.size(); i++) incoming.get(i).flush();
  }

  private void crossOver(int to) {
    List<CrossAnswer> answers = List.copyOf(crossAnswers.get(to));
    crossAnswers.get(to).clear();
    LoopTransport home = exchange.loop(to);
    home.loop().execute(() -> {
      for (CrossAnswer each : answers) {
        each.link.answeredBy(index);
        home.answer(each.link, each.number, each.payload);
      }
      home.flush();
    });
  }

  /** An answer that was given on this loop; the link may be another loop's. */
  void answer(IncomingLink link, long number, byte[] payload) {
    requireFits(payload.length);
    queued = true;
    if (link.transport() == this) link.answer(number, payload);
    else crossAnswers.get(link.transport().index()).add(new CrossAnswer(link, number, payload));
  }

  private void requireFits(int payloadBytes) {
    int bytesMax = exchange.config().limits().frameBytesMax();
    if (payloadBytes + FrameWriter.NUMBERED_FRAME_BYTES > bytesMax) {
      throw new IllegalArgumentException(payloadBytes + " bytes do not fit into a frame of " + bytesMax);
    }
  }

  /** What a link of any loop has received for this one. */
  void deliver(long store, ReceivedBatch delivery) {
    if (stopped) return;
    // A restart can revive a broken replica. A late notice that it is broken would release the promises to its new leadership.
    if (delivery.link.isOfOldIncarnation()) {
      exchange.counters().messagesDropped.add(delivery.messages.size());
      return;
    }
    if (!delivery.messages.isEmpty()) {
      exchange.counters().messagesReceived.add(delivery.messages.size());
      mailbox.received(store, delivery.messages);
    }
    exchange.counters().requestsReceived.add(delivery.questions.size());
    for (ReceivedBatch.Question each : delivery.questions) {
      affairs.asked(mailbox, store, each.payload(), new Responder(this, delivery.link, each.number()));
    }
    flush();
  }

  void connected(long store) {
    mailbox.connected(store);
    flush();
  }

  void disconnected(long store) {
    if (stopped) return;
    mailbox.disconnected(store);
    flush();
  }

  /** Somebody was not let in. */
  public void refused(String remote, String reason) {
    exchange.counters().refusals.increment();
    refusals.refused(remote, reason, loop.nanoTime());
  }

  void forget(IncomingLink link) { incoming.remove(link); }

  private void beatLater() {
    beatNanos = loop.nanoTime();
    beat = loop.schedule(exchange.config().intervals().heartbeatMillis(), this::beatAll);
  }

  private void beatAll() {
    refusals.tell(loop.nanoTime());
    for (OutgoingLink link : List.copyOf(outgoing.values())) link.beat();
    for (IncomingLink link : List.copyOf(incoming)) link.beat();
    if (!stopped) beatLater();
  }
}
