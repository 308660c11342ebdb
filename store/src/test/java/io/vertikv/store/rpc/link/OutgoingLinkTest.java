package io.vertikv.store.rpc.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.store.rpc.ClusterSecret;
import io.vertikv.store.rpc.LoopPlacement;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.StoreAddress;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.codec.Challenge;
import io.vertikv.store.rpc.codec.FrameKind;
import io.vertikv.store.rpc.codec.HandshakeCodec;
import io.vertikv.store.rpc.codec.Welcome;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Store 1 dials store 2, which the test plays frame by frame. */
class OutgoingLinkTest {
  private static final RpcConfig CONFIG = new RpcConfig(RpcConfig.defaults().limits(),
      new RpcConfig.Intervals(100, 500, 1000, 50, 800));
  private static final NodeVersion NEWEST = new NodeVersion("", Feature.NEWEST);
  private static final StoreIdentity PEER = new StoreIdentity(MemoryStore.CLUSTER, 2, 5);
  private static final StoreAddress ADDRESS = new StoreAddress("store", 2);

  private final VirtualTime time = new VirtualTime();
  private final List<Dialer.Attempt> attempts = new ArrayList<>();
  private final List<StoreAddress> dialed = new ArrayList<>();
  private LoopTransport transport;
  private MemoryStore.Box box;

  private void start(PeerAuthentication authentication) {
    Exchange exchange = new Exchange(MemoryStore.identity(1), CONFIG, LoopPlacement.FIRST, 1,
        ClusterVersion.atFloor(NEWEST), authentication);
    transport = new LoopTransport(exchange, 0, time.newLoop(), (address, attempt) -> {
      dialed.add(address);
      attempts.add(attempt);
    }, new SplittableRandom(1));
    box = new MemoryStore.Box(transport);
    transport.start(box);
    transport.connectTo(Map.of(2L, ADDRESS));
  }

  @BeforeEach
  void startWithoutASecret() { start(PeerAuthentication.none()); }

  private void onLoop(Runnable task) {
    transport.loop().execute(task);
    time.run(0);
  }

  private Connection open() { return new Connection(attempts.getLast()); }

  private Connection welcomed(int protocol, StoreIdentity from, NodeVersion version) {
    Connection connection = open();
    connection.welcome(new Welcome(protocol, from, version, Optional.empty()));
    return connection;
  }

  private void assertRefused(Connection connection, String reason) {
    assertFalse(transport.reaches(2));
    assertTrue(connection.closesAfterSending && !connection.closed, "the reason must reach the other store");
    assertTrue(connection.sent.toString().contains(reason), connection.sent::toString);
    assertTrue(transport.exchange().troubles().getFirst().contains(reason));
    int before = attempts.size();
    time.run(1000);
    assertEquals(before + 1, attempts.size(), "the store is dialed again");
  }

  @Test
  void aWelcomeOfAnotherProtocolClusterOrStoreIsRefusedWithTheReason() {
    assertRefused(welcomed(0, PEER, NEWEST), "it speaks protocol 0");
    assertRefused(welcomed(1, new StoreIdentity(0xBAD, 2, 5), NEWEST), "it belongs to cluster bad");
    assertRefused(welcomed(1, MemoryStore.identity(3), NEWEST), "it is store 3");
    assertRefused(welcomed(1, PEER, NodeVersion.UNTOLD), "store 2 runs an older VertiKV");
    assertEquals(List.of(), box.gone);
    welcomed(1, PEER, NEWEST);
    assertTrue(transport.reaches(2));
    assertEquals(List.of(), transport.exchange().troubles());
  }

  @Test
  void anOlderIncarnationIsRefusedOnceANewerOneWasMet() {
    Connection first = welcomed(1, PEER, NEWEST);
    onLoop(() -> first.events.closed("reset"));
    time.run(100);
    assertRefused(welcomed(1, new StoreIdentity(MemoryStore.CLUSTER, 2, 4), NEWEST), "it is incarnation 4");
  }

  @Test
  void anOpenLinkEndsWhenTheClustersVersionRisesAboveThePeers() {
    Connection released = welcomed(1, PEER, new NodeVersion("1.0.0", Feature.FLOOR));
    assertTrue(transport.reaches(2));
    transport.exchange().version().raise(Feature.NEWEST);
    time.run(100);
    assertRefused(released, "the cluster has version " + Feature.NEWEST);
    assertEquals(List.of(2L), box.gone);
  }

  @Test
  void aFrameInPlaceOfTheWelcomeIsRefused() {
    Connection connection = open();
    connection.receive(FrameKind.HEARTBEAT, Unpooled.buffer());
    assertRefused(connection, "HEARTBEAT instead of a welcome");
  }

  @Test
  void aFrameInPlaceOfTheProofIsRefused() {
    transport.stop();
    start(new PeerAuthentication(ClusterSecret.of("shop", List.of("secret"), false), new SplittableRandom(2)));
    Connection connection = open();
    connection.welcome(new Welcome(1, PEER, NEWEST, Optional.of(new Challenge(true, 1, 2))));
    connection.receive(FrameKind.HEARTBEAT, Unpooled.buffer());
    assertRefused(connection, "HEARTBEAT instead of a proof");
  }

  @Test
  void aFrameOfTheOtherDirectionEndsTheLinkAndItsRequests() {
    Connection connection = welcomed(1, PEER, NEWEST);
    MemoryStore.Outcome outcome = new MemoryStore.Outcome();
    transport.request(2, new byte[]{1}, Transport.NO_DEADLINE, outcome);
    outcome.asking = false;
    onLoop(transport::flush);
    connection.receive(FrameKind.RAFT, Unpooled.buffer());
    assertRefused(connection, "RAFT does not belong here");
    assertEquals(List.of("LOST"), outcome.ends);
    assertEquals(List.of(2L), box.gone);
  }

  @Test
  void aStoreThatMovesIsLeftAtOnceAndItsOldConnectionIsNotHeard() {
    Connection old = welcomed(1, PEER, NEWEST);
    StoreAddress moved = new StoreAddress("store", 3);
    onLoop(() -> transport.connectTo(Map.of(2L, moved)));
    assertTrue(old.closed);
    assertEquals(List.of(2L), box.gone);
    time.run(100);
    assertEquals(List.of(ADDRESS, moved), dialed);
    Connection current = open();
    old.welcome(new Welcome(1, PEER, NEWEST, Optional.empty()));
    assertFalse(transport.reaches(2));
    current.welcome(new Welcome(1, PEER, NEWEST, Optional.empty()));
    assertTrue(transport.reaches(2));
  }

  @Test
  void anAttemptThatEndsAfterItWasGivenUpDoesNotDisturbTheNextOne() {
    while (attempts.size() < 3) time.run(100);
    welcomed(1, PEER, NEWEST);
    assertTrue(new Connection(attempts.get(0)).closed);
    onLoop(() -> attempts.get(1).failed("timed out"));
    assertTrue(transport.reaches(2));
    assertEquals(List.of(), box.gone);
  }

  @Test
  void aStoppedTransportNeitherDialsNorAccepts() {
    onLoop(() -> attempts.getFirst().failed("refused"));
    transport.stop();
    transport.connectTo(Map.of(3L, ADDRESS));
    Connection late = new Connection();
    transport.accept(late);
    time.run(5000);
    assertEquals(1, attempts.size());
    assertTrue(late.closed);
  }

  private final class Connection implements LinkConnection {
    private final StringBuilder sent = new StringBuilder();
    private LinkConnection.Events events;
    private boolean closed;
    private boolean closesAfterSending;

    Connection() {}

    Connection(Dialer.Attempt attempt) { events = attempt.opened(this); }

    void welcome(Welcome welcome) {
      ByteBuf body = Unpooled.buffer();
      HandshakeCodec.write(body, welcome);
      receive(FrameKind.WELCOME, body);
    }

    void receive(FrameKind kind, ByteBuf body) {
      ByteBuf frame = Unpooled.buffer().writeInt(1 + body.readableBytes()).writeByte(kind.number()).writeBytes(body);
      onLoop(() -> events.received(frame));
    }

    @Override
    public ByteBuf buffer(int capacity) { return Unpooled.buffer(capacity); }

    @Override
    public void write(ByteBuf bytes) {
      sent.append(bytes.toString(StandardCharsets.ISO_8859_1));
      bytes.release();
    }

    @Override
    public void flush() {}

    @Override
    public long unsentBytes() { return 0; }

    @Override
    public void reading(boolean on) {}

    @Override
    public void closeAfterSending() { closesAfterSending = true; }

    @Override
    public void close() { closed = true; }

    @Override
    public String remote() { return "the test"; }
  }

  @Test
  void aTransportCanBeStoppedBeforeItsStart() {
    Exchange exchange = new Exchange(MemoryStore.identity(1), CONFIG, LoopPlacement.FIRST, 1);
    LoopTransport unstarted = new LoopTransport(exchange, 0, time.newLoop(), (_, attempt) -> attempts.add(attempt),
        new SplittableRandom(1));
    unstarted.stop();
    unstarted.connectTo(Map.of(2L, ADDRESS));
    assertEquals(1, attempts.size(), "only that of the started transport");
  }

  @Test
  void aConnectionThatEndsInTheMiddleOfAnAnswerLosesItsRequest() {
    Connection connection = welcomed(1, PEER, NEWEST);
    MemoryStore.Outcome outcome = new MemoryStore.Outcome();
    transport.request(2, new byte[]{1}, Transport.NO_DEADLINE, outcome);
    outcome.asking = false;
    onLoop(transport::flush);
    onLoop(() -> connection.events.received(Unpooled.buffer().writeShort(0)));
    onLoop(() -> connection.events.closed("reset"));
    assertEquals(List.of("LOST"), outcome.ends);
    assertEquals(List.of(2L), box.gone);
  }

  @Test
  void aTransportThatIsStoppedAtTheLossOfARequestTellsNothingMoreAndStopsItsTimer() {
    welcomed(1, PEER, NEWEST);
    transport.request(2, new byte[]{1}, Transport.NO_DEADLINE, new Transport.ReplyTarget() {
      @Override
      public void answered(byte[] payload) { throw new AssertionError("the peer is silent"); }

      @Override
      public void failed(Transport.RequestFailure failure) { transport.stop(); }
    });
    onLoop(transport::flush);

    time.run(5000);

    assertEquals(List.of(), box.gone);
    assertEquals(1, attempts.size());
    assertTrue(transport.isLateWithHeartbeats());
  }

  @Test
  void anAcceptedConnectionThatIsOverSendsNothingAndIsNotClosedAgain() {
    Connection accepted = new Connection();
    IncomingLink link = (IncomingLink) transport.accept(accepted);
    link.answer(1, new byte[1]);
    link.closed("reset");

    link.answer(2, new byte[1]);
    link.flush();
    link.end();

    assertFalse(accepted.closed);
    assertEquals("", accepted.sent.toString());
  }
}
