package io.vertikv.store.rpc.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertikv.store.rpc.ClusterSecret;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.codec.Challenge;
import io.vertikv.store.rpc.codec.FrameKind;
import io.vertikv.store.rpc.codec.HandshakeCodec;
import io.vertikv.store.rpc.codec.Hello;
import io.vertikv.store.rpc.codec.Welcome;
import io.vertikv.store.rpc.codec.WireReader;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Stores prove the cluster secret to each other. */
class PeerAuthenticationTest {
  private static final RpcConfig CONFIG = RpcConfig.defaults();
  private static final ClusterSecret OLD = ClusterSecret.of("shop", List.of("old"), false);
  private static final ClusterSecret NEW = ClusterSecret.of("shop", List.of("new"), false);
  private static final ClusterSecret BOTH = ClusterSecret.of("shop", List.of("new", "old"), false);
  private static final ClusterSecret OPTIONAL = ClusterSecret.of("shop", List.of("new"), true);
  private static final Hello HELLO = new Hello(1, new StoreIdentity(MemoryStore.CLUSTER, 99, 7), 1, 0,
      new NodeVersion("", Feature.NEWEST), Optional.of(new Challenge(true, 1, 2)));

  private final VirtualTime time = new VirtualTime();
  private final MemoryNet net = new MemoryNet(time);
  private final List<MemoryStore> stores = new ArrayList<>();

  @AfterEach
  void stop() {
    stores.forEach(MemoryStore::stop);
    time.run(5000);
    assertEquals(0, net.unreleasedBuffers());
  }

  @Test
  void neighbouringStepsOfAChangeOfTheSecretConnect() {
    List<ClusterSecret> steps = List.of(ClusterSecret.NONE, OPTIONAL, NEW, BOTH, OLD);
    for (int i = 0; i < steps.size(); i++)
      for (ClusterSecret other : steps.subList(i, Math.min(i + 2, steps.size()))) {
        MemoryStore a = store(steps.get(i));
        MemoryStore b = store(other);
        connect(a, b);
        assertTrue(a.reaches(b) && b.reaches(a), "step " + i);
        assertEquals(List.of(), a.exchange.troubles());
        assertEquals(Feature.NEWEST, newest(a, b));
      }
  }

  @Test
  void aStoreWithAnotherSecretOrWithoutOneIsRefusedAndKnowsWhy() {
    MemoryStore member = store(NEW);
    refused(member, store(OLD), "stores 1 and 2 have different cluster secrets");
    refused(member, store(ClusterSecret.NONE), "store 3 has no cluster secret, and store 1 requires it");
  }

  private void refused(MemoryStore member, MemoryStore other, String why) {
    connect(member, other);
    assertFalse(member.reaches(other) || other.reaches(member));
    assertEquals(Optional.empty(), member.exchange.versionOf(other.exchange.self().store()));
    for (MemoryStore each : List.of(member, other))
      assertTrue(each.exchange.troubles().toString().contains(why), each.exchange.troubles()::toString);
  }

  @Test
  void theDialerRefusesAnAcceptorThatProvesNothing() {
    MemoryStore member = store(NEW);
    for (ClusterSecret secret : List.of(ClusterSecret.of("shop", List.of("old"), true), ClusterSecret.NONE)) {
      MemoryStore welcoming = store(secret);
      member.connectTo(welcoming);
      assertFalse(member.reaches(welcoming));
      assertEquals(Optional.empty(), member.exchange.versionOf(welcoming.exchange.self().store()));
    }
  }

  @Test
  void aPeerWithoutAProofIsRefused() {
    MemoryStore member = store(NEW);
    Hello claimsToBeNew = new Hello(1, HELLO.from(), 1, 0, HELLO.version(), Optional.empty());
    assertEquals(List.of(FrameKind.REFUSED), kinds(greet(member, claimsToBeNew)));
  }

  @Test
  void aProofHoldsForOneConnectionAndAWrongOneGetsNoneBack() {
    MemoryStore member = store(NEW);
    MemoryNet.End first = greet(member, HELLO);
    MemoryNet.End second = greet(member, HELLO);
    assertNotEquals(welcome(first).challenge(), welcome(second).challenge());
    List<byte[]> proofs = NEW.proofs(ClusterSecret.Purpose.DIALER, HandshakeCodec.transcript(HELLO, welcome(first)));
    send(second, FrameKind.PROOF, out -> HandshakeCodec.writeProofs(out, proofs));
    assertEquals(List.of(FrameKind.WELCOME, FrameKind.REFUSED), kinds(second));
    assertEquals(0, member.exchange.lives().newest(99), "a claimed life would shut the real store out");
    send(first, FrameKind.PROOF, out -> HandshakeCodec.writeProofs(out, proofs));
    assertEquals(List.of(FrameKind.WELCOME, FrameKind.PROOF), kinds(first));
    assertEquals(7, member.exchange.lives().newest(99));
  }

  @Test
  void nothingIsTakenBeforeTheProofAndItMustComeSoon() {
    MemoryStore member = store(NEW);
    MemoryNet.End hasty = greet(member, HELLO);
    send(hasty, FrameKind.REQUEST, out -> out.writeLong(1).writeInt(1).writeByte(0));
    assertTrue(hasty.isClosed());
    assertEquals(List.of(), member.boxes.getFirst().questions);
    MemoryNet.End silent = greet(member, HELLO);
    time.run(CONFIG.intervals().handshakeMillis() + 500);
    assertTrue(silent.isClosed());
    assertEquals(List.of(FrameKind.WELCOME), kinds(silent));
  }

  private MemoryStore store(ClusterSecret secret) {
    long id = stores.size() + 1L;
    stores.add(new MemoryStore(time, net, MemoryStore.identity(id), CONFIG, 1,
        new PeerAuthentication(secret, new SplittableRandom(id))));
    return stores.getLast();
  }

  private static void connect(MemoryStore a, MemoryStore b) {
    a.connectTo(b);
    b.connectTo(a);
  }

  private static int newest(MemoryStore asked, MemoryStore of) {
    return asked.exchange.versionOf(of.exchange.self().store()).orElseThrow().newest();
  }

  private MemoryNet.End greet(MemoryStore store, Hello hello) {
    MemoryNet.End end = net.stranger(store.transports.getFirst(), time.newLoop());
    time.run(2);
    send(end, FrameKind.HELLO, out -> HandshakeCodec.write(out, hello));
    return end;
  }

  private void send(MemoryNet.End end, FrameKind kind, Consumer<ByteBuf> body) {
    ByteBuf frame = Unpooled.buffer().writeInt(0).writeByte(kind.number());
    body.accept(frame);
    end.sendRaw(ByteBufUtil.getBytes(frame.setInt(0, frame.readableBytes() - 4)));
    time.run(3);
  }

  private static Welcome welcome(MemoryNet.End end) {
    byte[] frame = end.heard.getFirst();
    return HandshakeCodec
        .readWelcome(new WireReader().over(Unpooled.wrappedBuffer(frame), FrameReader.HEADER_BYTES, frame.length));
  }

  private static List<FrameKind> kinds(MemoryNet.End end) {
    return end.heard.stream().map(frame -> FrameKind.of(frame[4])).toList();
  }

  @Test
  void aRefusalInPlaceOfTheProofIsNotAnswered() {
    MemoryNet.End end = greet(store(NEW), HELLO);
    send(end, FrameKind.REFUSED, out -> out.writeInt(1).writeByte('!'));
    assertEquals(List.of(FrameKind.WELCOME), kinds(end));
    assertTrue(end.isClosed());
  }

  @Test
  void aNodeTakesNoMoreSecretsThanAPeerWouldAcceptProofs() {
    assertThrows(IllegalArgumentException.class, () -> ClusterSecret.of("shop", List.of("a", "b", "c"), false));
  }
}
