package io.vertikv.store.rpc.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.ClusterSecret;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.RpcCounters;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.codec.FrameKind;
import io.vertikv.store.rpc.codec.HandshakeCodec;
import io.vertikv.store.rpc.codec.Hello;
import io.vertikv.store.rpc.codec.MessageCodec;
import io.vertikv.store.rpc.codec.Refused;
import io.vertikv.store.rpc.codec.Welcome;
import io.vertikv.store.rpc.codec.WireReader;
import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that another store's loop made with us. It belongs to one of our loops; what arrives is
 * sorted by the loops that own it, and each of them gets all of one read in one task. So messages for one group keep their
 * order. What other loops have been handed and not taken is bounded: above the limit nothing more is read, while heartbeats
 * still go out, so that a busy store is not taken for a dead one. If a loop owes answers and runs no task, the connection ends,
 * and so does each one that brings it another request before it runs again. Raft messages for it are dropped meanwhile.
 */
final class IncomingLink implements LinkConnection.Events, FrameReader.Sink {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingLink.class);
  private static final int HELD_MILLIS = 5;
  /** A loop may take nothing for so many times the silence of a link. */
  private static final int SILENCES_OF_LOOP = 2;

  private final LoopTransport transport;
  private final LinkConnection connection;
  private final RpcConfig config;
  private final RpcCounters counters;
  private final FrameReader reader = new FrameReader(ByteBufAllocator.DEFAULT, FrameReader.HANDSHAKE_BYTES_MAX);
  private final FrameWriter writer;
  private final ReceivedBatch[] deliveries;
  private final AtomicLong handedBytes = new AtomicLong();
  private final HandedRequests handedRequests;
  private volatile boolean paused;
  private SilenceTimer silence;
  private Hello hello;
  private Welcome welcome;
  private Peer peer;
  /** Null until the peer is admitted. */
  private StoreIdentity from;
  private boolean wroteSinceBeat;
  /** Answers that have no room in the queue yet, in order. */
  private final ArrayDeque<ReceivedBatch.Question> held = new ArrayDeque<>();
  private long heldBytes;
  private boolean sendsHeldLater;
  /** What was answered still leaves, and nothing else. */
  private boolean ending;
  private boolean over;

  IncomingLink(LoopTransport transport, LinkConnection connection) {
    this.transport = transport;
    this.connection = connection;
    this.config = transport.exchange().config();
    this.counters = transport.exchange().counters();
    this.writer = new FrameWriter(connection, config.limits().frameBytesTarget());
    this.silence = silenceOf(config.intervals().handshakeMillis());
    this.deliveries = new ReceivedBatch[transport.exchange().loops()];
    this.handedRequests = new HandedRequests(deliveries.length, config.intervals().beats(blockedMillisMax()));
  }

  private int blockedMillisMax() { return SILENCES_OF_LOOP * config.intervals().silenceMillis(); }

  private SilenceTimer silenceOf(int millis) {
    return new SilenceTimer(config.intervals().beats(millis));
  }

  LoopTransport transport() { return transport; }

  @Override
  public void received(ByteBuf bytes) {
    if (over) return;
    counters.bytesReceived.add(bytes.readableBytes());
    if (from != null) silence.heard();
    try {
      reader.received(bytes, this);
    } catch (MalformedBytes malformed) {
      if (from == null) refuseStranger("it does not use the protocol of stores: " + malformed.getMessage());
      else refuse(malformed.getMessage());
    }
  }

  @Override
  public boolean frame(FrameKind kind, WireReader body) {
    if (hello == null) {
      if (kind != FrameKind.HELLO) throw new MalformedBytes(kind + " instead of a greeting");
      greeted(HandshakeCodec.readHello(body));
      return !over;
    }
    if (from == null) {
      if (kind == FrameKind.PROOF) check(HandshakeCodec.readProofs(body));
      else if (kind == FrameKind.REFUSED) refuseStranger("it refused us: " + HandshakeCodec.readRefused(body).reason());
      else throw new MalformedBytes(kind + " instead of a proof");
      return !over;
    }
    switch (kind) {
      case RAFT -> raft(body);
      case REQUEST -> request(body);
      case HEARTBEAT -> {}
      case REFUSED -> {
        LOG.warn("store {} at {} ends its connection: {}", from.store(), connection.remote(),
            HandshakeCodec.readRefused(body).reason());
        end();
      }
      case HELLO, WELCOME, PROOF, RESPONSE -> throw new MalformedBytes(kind + " does not belong here");
    }
    return !over;
  }

  private void greeted(Hello said) {
    String objection = objection(said);
    if (objection != null) {
      refuse(objection);
      return;
    }
    Exchange exchange = transport.exchange();
    hello = said;
    welcome = new Welcome(HandshakeCodec.PROTOCOL, exchange.self(), exchange.version().node(),
        exchange.authentication().challenge());
    boolean awaitsProof = hello.challenge().isPresent() && welcome.challenge().isPresent();
    if (!awaitsProof && !admit(false)) return;
    writer.welcome(welcome);
    flush();
  }

  private void check(List<byte[]> proofs) {
    ClusterSecret secret = transport.exchange().authentication().secret();
    byte[] transcript = HandshakeCodec.transcript(hello, welcome);
    OptionalInt key = secret.keyOf(proofs, ClusterSecret.Purpose.DIALER, transcript);
    if (!admit(key.isPresent())) return;
    writer
        .proofs(key.stream().mapToObj(each -> secret.proof(each, ClusterSecret.Purpose.ACCEPTOR, transcript)).toList());
    flush();
  }

  /** False: it was refused. Nothing that a greeting claims is recorded before this. */
  private boolean admit(boolean proved) {
    Exchange exchange = transport.exchange();
    StoreIdentity other = hello.from();
    peer = new Peer(other, hello.version(), hello.challenge(), proved);
    String objection = exchange.objection(peer);
    if (objection == null && !exchange.meet(peer))
      objection = "store " + other.store() + " in incarnation " + other.incarnation()
          + " is older than its newest incarnation, "
          + exchange.lives().newest(other.store());
    if (objection != null) {
      refuse(objection);
      return false;
    }
    from = other;
    reader.bytesMax(config.limits().frameBytesMax());
    silence = silenceOf(config.intervals().silenceMillis());
    exchange.greeted(from);
    LOG.debug("loop {} of store {} (incarnation {}) connected from {}", hello.loop(), from.store(), from.incarnation(),
        connection.remote());
    return true;
  }

  /** Why we do not want to hear more, or null. */
  private String objection(Hello hello) {
    StoreIdentity self = transport.exchange().self();
    StoreIdentity other = hello.from();
    if (hello.protocol() < HandshakeCodec.PROTOCOL_OLDEST) {
      return "protocol " + hello.protocol() + " is too old, the oldest understood here is "
          + HandshakeCodec.PROTOCOL_OLDEST;
    }
    if (other.cluster() != self.cluster()) {
      return "store " + other.store() + " belongs to cluster " + Long.toHexString(other.cluster()) + ", store "
          + self.store() + " to " + Long.toHexString(self.cluster());
    }
    if (hello.target() != self.store()) return "store " + hello.target() + " was wanted, this is " + self.store();
    return other.store() == self.store() ? "there are two stores " + self.store() : null;
  }

  private void raft(WireReader body) {
    while (body.remaining() > 0) {
      int before = body.remaining();
      GroupMessage message = MessageCodec.read(body);
      ReceivedBatch delivery = delivery(transport.exchange().placement().loopOfGroup(message.group()));
      delivery.messages.add(message);
      delivery.bytes += before - body.remaining();
    }
  }

  private void request(WireReader body) {
    if (ending) return;
    long number = body.u64();
    byte[] payload = body.sized();
    ReceivedBatch delivery = delivery(transport.exchange().placement().loopOfRequest(payload));
    delivery.questions.add(new ReceivedBatch.Question(number, payload));
    delivery.bytes += FrameWriter.numberedBytes(payload);
  }

  private ReceivedBatch delivery(int loop) {
    if (deliveries[loop] == null) deliveries[loop] = new ReceivedBatch(this);
    return deliveries[loop];
  }

  @Override
  public void receivedAll() {
    for (int i = 0; i < deliveries.length; i++) {
      ReceivedBatch delivery = deliveries[i];
      if (delivery == null) continue;
      deliveries[i] = null;
      if (i == transport.index()) transport.deliver(from.store(), delivery);
      else hand(transport.exchange().loop(i), delivery);
    }
  }

  private void hand(LoopTransport owner, ReceivedBatch delivery) {
    long store = from.store();
    if (owner.isBlocked()) {
      counters.messagesDropped.add(delivery.messages.size());
      if (!delivery.questions.isEmpty()) end();
      return;
    }
    long handed = handedBytes.addAndGet(delivery.bytes);
    handedRequests.handed(owner.index(), delivery.questions.size());
    owner.loop().execute(() -> {
      handedRequests.taken(owner.index());
      owner.deliver(store, delivery);
      taken(delivery.bytes);
    });
    if (handed <= config.limits().handedBytesMax() || paused) return;
    paused = true;
    counters.readingPaused.increment();
    connection.reading(false);
    // The other loop may have taken it all before it could see that we paused.
    resumeWhenTaken();
  }

  private void taken(long bytes) {
    handedBytes.addAndGet(-bytes);
    if (paused && hasRoom()) transport.loop().execute(this::resumeWhenTaken);
  }

  private void resumeWhenTaken() {
    if (!paused || over || !hasRoom()) return;
    paused = false;
    silence.heard();
    connection.reading(true);
  }

  private boolean hasRoom() { return handedBytes.get() <= config.limits().handedBytesMax() / 2; }

  /** On this link's loop; leaves with the next flush, or when there is room in the queue. */
  void answer(long number, byte[] payload) {
    if (!over && !hasRoomFor(payload) && transport.isFlushDeferred()) flush();
    if (over || ending) {
      counters.answersDropped.increment();
    } else if (held.isEmpty() && hasRoomFor(payload)) {
      writer.response(number, payload);
    } else if (heldBytes + payload.length <= config.limits().heldAnswersBytesMax()) {
      held.add(new ReceivedBatch.Question(number, payload));
      heldBytes += payload.length;
      sendHeldLater();
    } else {
      counters.answersDropped.increment();
      endAfterAnswers();
    }
  }

  private boolean hasRoomFor(byte[] payload) {
    long queued = writer.queuedBytes();
    return queued == 0 || queued + FrameWriter.numberedBytes(payload) <= config.limits().queueBytesMax();
  }

  private void sendHeldLater() {
    if (sendsHeldLater) return;
    sendsHeldLater = true;
    transport.loop().schedule(HELD_MILLIS, this::sendHeld);
  }

  private void sendHeld() {
    sendsHeldLater = false;
    if (over) return;
    while (!held.isEmpty() && hasRoomFor(held.peek().payload())) {
      ReceivedBatch.Question next = held.poll();
      heldBytes -= next.payload().length;
      writer.response(next.number(), next.payload());
    }
    flush();
    if (!held.isEmpty()) sendHeldLater();
    else if (ending) connection.closeAfterSending();
  }

  /**
   * An answer is lost. Whoever asked would wait for it until the deadline, and hear later answers first. So the connection ends
   * behind those that were given before, and everybody who still waits is told at once.
   */
  private void endAfterAnswers() {
    LOG.warn(
        "closing the connection of store {} from {}: {} bytes of replies are queued, and the queue is full",
        from.store(), connection.remote(), writer.queuedBytes() + heldBytes);
    ending = true;
    sendHeldLater();
  }

  void flush() {
    if (over) return;
    long flushed = writer.flush();
    if (flushed == 0) return;
    wroteSinceBeat = true;
    counters.bytesSent.add(flushed);
  }

  /** Whether a later process of the other store has connected. Any loop, after the greeting. */
  boolean isOfOldIncarnation() {
    return transport.exchange().lives().newest(from.store()) > from.incarnation();
  }

  /** Once in a heartbeat's interval. */
  void beat() {
    if (from == null) {
      if (silence.beat()) refuseStranger("no greeting within " + config.intervals().handshakeMillis() + " ms");
    } else if (isOfOldIncarnation()) {
      LOG.info("store {} has restarted: the connection of its old incarnation, {}, is closed", from.store(),
          connection.remote());
      end();
    } else if (transport.exchange().objection(peer) != null) {
      refuse(transport.exchange().objection(peer));
    } else if (!paused && silence.beat()) {
      LOG.warn("closed the connection of store {} from {}: no sign of life for {} ms", from.store(),
          connection.remote(), config.intervals().silenceMillis());
      end();
    } else if (!ending) {
      if (!wroteSinceBeat) writer.heartbeat();
      flush();
      wroteSinceBeat = false;
      handedRequests.beat(paused).ifPresent(this::endForBlockedLoop);
      for (int i = 0; i < deliveries.length; i++) if (handedRequests.needsProbe(i)) probe(i);
    }
  }

  /** A loop may block after it has taken a request, and the other store may have no further request for it. */
  private void probe(int loop) {
    handedRequests.handed(loop, 0);
    transport.exchange().loop(loop).loop().execute(() -> handedRequests.taken(loop));
  }

  /** The answer of another loop has reached this link's loop. */
  void answeredBy(int loop) {
    handedRequests.answered(loop);
  }

  private void endForBlockedLoop(int loop) {
    LOG.warn("closed the connection of store {} from {}: event loop {} owes answers and is blocked for {} ms",
        from.store(), connection.remote(), loop, blockedMillisMax());
    transport.exchange().loop(loop).markBlocked();
    end();
  }

  /** Whoever does not speak the language gets no answer. */
  private void refuseStranger(String reason) {
    complain(reason);
    end();
  }

  private void refuse(String reason) {
    complain(reason);
    writer.refused(new Refused(reason));
    flush();
    forget();
    connection.closeAfterSending();
  }

  private void complain(String reason) {
    transport.refused(from == null ? connection.remote() : connection.remote() + " (store " + from.store() + ")",
        reason);
  }

  /** Closes from our side. */
  void end() {
    if (over) return;
    forget();
    connection.close();
  }

  @Override
  public void closed(String reason) {
    if (!over && from != null)
      LOG.debug("connection of store {} from {}: {}", from.store(), connection.remote(), reason);
    forget();
    reader.release();
  }

  private void forget() {
    if (over) return;
    over = true;
    held.clear();
    for (int i = 0; i < deliveries.length; i++) deliveries[i] = null;
    writer.release();
    transport.forget(this);
  }
}
