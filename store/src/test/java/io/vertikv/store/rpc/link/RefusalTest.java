package io.vertikv.store.rpc.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RpcConfig;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.codec.FrameKind;
import io.vertikv.store.rpc.codec.HandshakeCodec;
import io.vertikv.store.rpc.codec.Hello;
import io.vertikv.store.rpc.codec.WireReader;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who is not let in, who is thrown out, and that nobody else notices. */
class RefusalTest {
  private static final NodeVersion RELEASED = new NodeVersion("1.0.0", Feature.FLOOR);
  private static final RpcConfig CONFIG = new RpcConfig(
      new RpcConfig.Limits(1 << 20, 1 << 10, 8 << 10, 0, 4, 4 << 10, 3),
      new RpcConfig.Intervals(100, 500, 1000, 50, 800));
  private final VirtualTime time = new VirtualTime();
  private final MemoryNet net = new MemoryNet(time);
  private final MemoryStore host = new MemoryStore(time, net, new StoreIdentity(MemoryStore.CLUSTER, 1, 5), CONFIG, 1);
  private final MemoryStore friend = new MemoryStore(time, net, MemoryStore.identity(9), CONFIG, 1);

  @BeforeEach
  void aFriendIsConnected() {
    friend.connectTo(host);
    assertTrue(friend.reaches(host));
  }

  @AfterEach
  void theFriendNoticedNothing() {
    friend.transports.getFirst().send(1, new GroupMessage(7, 1, new io.vertikv.raft.message.WakeUp(2, 3)));
    friend.transports.getFirst().flush();
    time.run(5);
    assertEquals(1, host.boxes.getFirst().messages.size());
    assertTrue(friend.boxes.getFirst().gone.isEmpty());
    friend.stop();
    host.stop();
    time.run(2000);
    assertEquals(0, net.unreleasedBuffers());
  }

  @Test
  void strangersAreShownTheDoorWithoutAWord() {
    strangerSays("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(UTF_8));
    strangerSays("*1\r\n$4\r\nPING\r\n".getBytes(UTF_8));
    strangerSays(new byte[]{0x16, 3, 1, 2, 0, 1, 0, 1});
    strangerSays(new byte[8]);
    strangerSays(frame(FrameKind.HEARTBEAT.number(), new byte[0]));
    strangerSays(frame(99, new byte[0]));
    strangerSays(frame(FrameKind.HELLO.number(), "not the magic, but long enough for a greeting, 44".getBytes(UTF_8)));
    strangerSays(frame(FrameKind.HELLO.number(), Arrays.copyOf(body(hello(1, 1, 2, 1, 1)), 30)));
    assertEquals(8, host.exchange.counters().refusals.sum());
  }

  @Test
  void aStrangerWhoSaysNothingIsGivenUp() {
    MemoryNet.End stranger = stranger();
    time.run(900);
    assertFalse(stranger.isClosed());
    time.run(300);
    assertTrue(stranger.isClosed());
    assertEquals(1, host.exchange.counters().refusals.sum());
  }

  @Test
  void aWrongGreetingIsAnsweredWithTheReason() {
    refusedBecause("protocol 0 is too old", hello(0, MemoryStore.CLUSTER, 2, 1, 1));
    refusedBecause("store 2 belongs to cluster bad, store 1 to c0ffee", hello(1, 0xBAD, 2, 1, 1));
    refusedBecause("store 3 was wanted, this is 1", hello(1, MemoryStore.CLUSTER, 2, 1, 3));
    refusedBecause("there are two stores 1", hello(1, MemoryStore.CLUSTER, 1, 1, 1));
  }

  @Test
  void aNewerProtocolAndLaterFieldsOfAGreetingAreWelcome() {
    MemoryNet.End newer = stranger();
    newer.sendRaw(frame(FrameKind.HELLO.number(), Arrays.copyOf(body(hello(7, MemoryStore.CLUSTER, 2, 1, 1)), 70)));
    time.run(5);
    assertEquals(FrameKind.WELCOME.number(), newer.heard.getFirst()[4]);
    assertFalse(newer.isClosed());
  }

  @Test
  void anOlderLifeOfAStoreIsRefusedAndItsConnectionEndsWhenANewerComes() {
    MemoryNet.End old = stranger();
    old.sendRaw(frame(FrameKind.HELLO.number(), body(hello(1, MemoryStore.CLUSTER, 2, 6, 1))));
    time.run(5);
    assertFalse(old.isClosed());
    refusedBecause("store 2 in incarnation 5 is older than its newest incarnation, 6",
        hello(1, MemoryStore.CLUSTER, 2, 5, 1));
    MemoryNet.End young = stranger();
    young.sendRaw(frame(FrameKind.HELLO.number(), body(hello(1, MemoryStore.CLUSTER, 2, 7, 1))));
    time.run(150);
    assertTrue(old.isClosed());
    assertFalse(young.isClosed());
  }

  @Test
  void aLateRequestOfAnOlderIncarnationIsDroppedBeforeItsConnectionEnds() {
    byte[] request = frame(FrameKind.REQUEST.number(), ByteBuffer.allocate(13).putLong(1).putInt(1).array());
    List<byte[]> questions = host.boxes.getFirst().questions;
    MemoryNet.End old = stranger();
    old.sendRaw(frame(FrameKind.HELLO.number(), body(hello(1, MemoryStore.CLUSTER, 2, 6, 1))));
    old.sendRaw(request);
    time.run(5);
    assertEquals(1, questions.size());
    stranger().sendRaw(frame(FrameKind.HELLO.number(), body(hello(1, MemoryStore.CLUSTER, 2, 7, 1))));
    time.run(5);
    old.sendRaw(request);
    time.run(5);
    assertFalse(old.isClosed());
    assertEquals(1, questions.size());
  }

  @Test
  void theLastReleaseIsLetInUntilTheClustersVersionRisesAndThenRefusedByName() {
    MemoryNet.End older = greetedBy(RELEASED);
    assertFalse(older.isClosed());
    assertEquals(Optional.of(RELEASED), host.exchange.versionOf(2));
    assertEquals(Feature.NEWEST, host.exchange.versionOf(9).orElseThrow().newest());
    host.exchange.version().raise(Feature.NEWEST);
    time.run(150);
    assertTrue(older.isClosed());
    refusedBecause("store 2 runs VertiKV 1.0.0 (up to cluster version 21), the cluster has version " + Feature.NEWEST,
        hello(1, MemoryStore.CLUSTER, 2, 2, 1));
  }

  @Test
  void aProgramBelowTheFloorIsToldBothWaysToUpgrade() {
    for (NodeVersion older : List.of(NodeVersion.UNTOLD, new NodeVersion("1.0.0", Feature.FLOOR - 1)))
      refusedBecause("store 2 runs " + older + ": upgrade all nodes to 1.0.0 first, without cluster-version-max, "
          + "or stop all nodes once and start them with the new release", helloOf(older));
  }

  @Test
  void theLastReleaseIsRefusedInAClusterBelowTheFloor() {
    MemoryNet.End released = greetedBy(RELEASED);
    host.exchange.version().notePeerBelowFloor();
    time.run(150);
    assertTrue(released.isClosed());
    refusedBecause("store 2 runs " + RELEASED + ", and the cluster has not reached that version: "
        + ClusterVersion.ADVICE, helloOf(RELEASED));
  }

  private MemoryNet.End greetedBy(NodeVersion program) {
    MemoryNet.End end = stranger();
    end.sendRaw(frame(FrameKind.HELLO.number(), body(helloOf(program))));
    time.run(5);
    return end;
  }

  private static Hello helloOf(NodeVersion program) {
    return new Hello(1, new StoreIdentity(MemoryStore.CLUSTER, 2, 1), 1, 0, program, Optional.empty());
  }

  @Test
  void theDialerOfAWrongClusterIsToldAndTriesSeldom() {
    MemoryStore alien = new MemoryStore(time, net, new StoreIdentity(0xBAD, 2, 1), CONFIG, 1);
    alien.connectTo(host);
    time.run(8000);
    assertFalse(alien.reaches(host));
    assertTrue(alien.boxes.getFirst().gone.isEmpty());
    assertTrue(net.attempts > 8 && net.attempts < 30, net.attempts + " attempts");
    alien.stop();
  }

  @Test
  void theDialerRefusesAnotherStoreAtTheAddress() {
    MemoryStore impostor = new MemoryStore(time, net, new StoreIdentity(0xBAD, 3, 1), CONFIG, 1);
    net.listen(host.address, impostor.transports);
    MemoryStore dialer = new MemoryStore(time, net, MemoryStore.identity(4), CONFIG, 1);
    dialer.connectTo(host);
    assertFalse(dialer.reaches(host));
    dialer.stop();
    impostor.stop();
  }

  @Test
  void moreConnectionsThanTheLimitAreRefused() {
    MemoryNet.End[] strangers = new MemoryNet.End[4];
    for (int i = 0; i < 4; i++) strangers[i] = stranger();
    assertFalse(strangers[1].isClosed());
    assertTrue(strangers[2].isClosed());
    assertTrue(strangers[3].isClosed());
  }

  @Test
  void aDamagedFrameEndsTheConnectionAndNothingOfItIsDelivered() {
    byte[][] damaged = {{0, 0, 0, 0}, {0x7F, 0, 0, 0}, frame(FrameKind.RAFT.number(), new byte[]{0, 0, 0, 1, 2}), frame(
        FrameKind.REQUEST.number(), new byte[11]),
        frame(FrameKind.WELCOME.number(),
            new byte[26]),
        frame(0, new byte[3]), frame(FrameKind.RESPONSE.number(), new byte[12])};
    for (byte[] each : damaged) {
      MemoryNet.End store = welcomed();
      store.sendRaw(each);
      time.run(5);
      assertTrue(store.isClosed());
      assertEquals(FrameKind.REFUSED.number(), store.heard.getLast()[4]);
    }
    assertEquals(damaged.length, host.exchange.counters().refusals.sum());
    assertTrue(host.boxes.getFirst().messages.isEmpty());
  }

  @Test
  void noiseEndsInARefusalOrInWaitingForMore() {
    SplittableRandom random = new SplittableRandom(11);
    for (int i = 0; i < 2000; i++) {
      boolean known = random.nextBoolean();
      MemoryNet.End store = known ? welcomed() : stranger();
      byte[] noise = new byte[1 + random.nextInt(300)];
      random.nextBytes(noise);
      int kind = random.nextBoolean() ? -1 : random.nextInt(9);
      long refusals = host.exchange.counters().refusals.sum();
      store.sendRaw(kind < 0 ? noise : frame(kind, noise));
      time.run(2);
      boolean refused = kind < 0 ? !isStartOfFrame(noise, known) : !known || kind != FrameKind.HEARTBEAT.number();
      String which = "noise " + i + " of kind " + kind;
      assertEquals(refused, store.isClosed(), which);
      assertEquals(refusals + (refused ? 1 : 0), host.exchange.counters().refusals.sum(), which);
      if (refused && known) assertEquals(FrameKind.REFUSED.number(), store.heard.getLast()[4], which);
      if (!known) assertEquals(0, store.heard.size(), which);
      store.close();
      time.run(2);
    }
    assertTrue(host.boxes.getFirst().messages.isEmpty());
  }

  private static boolean isStartOfFrame(byte[] noise, boolean known) {
    if (noise.length < Integer.BYTES) return true;
    int length = ByteBuffer.wrap(noise).getInt();
    return length > noise.length - Integer.BYTES
        && length <= (known ? CONFIG.limits().frameBytesMax() : FrameReader.HANDSHAKE_BYTES_MAX);
  }

  @Test
  void theOtherSidesReasonToLeaveIsUnderstood() {
    MemoryNet.End store = welcomed();
    store.sendRaw(frame(FrameKind.REFUSED.number(), new byte[]{0, 0, 0, 2, 'n', 'o'}));
    time.run(5);
    assertTrue(store.isClosed());
    assertEquals(0, host.exchange.counters().refusals.sum());
  }

  private MemoryNet.End stranger() {
    MemoryNet.End end = net.stranger(host.transports.getFirst(), time.newLoop());
    time.run(2);
    return end;
  }

  private MemoryNet.End welcomed() {
    MemoryNet.End end = stranger();
    end.sendRaw(frame(FrameKind.HELLO.number(), body(hello(1, MemoryStore.CLUSTER, 2, 1, 1))));
    time.run(2);
    return end;
  }

  private void strangerSays(byte[] bytes) {
    MemoryNet.End stranger = stranger();
    stranger.sendRaw(bytes);
    time.run(2);
    assertTrue(stranger.isClosed());
    assertTrue(stranger.heard.isEmpty());
  }

  private void refusedBecause(String reason, Hello hello) {
    MemoryNet.End end = stranger();
    end.sendRaw(frame(FrameKind.HELLO.number(), body(hello)));
    time.run(2);
    assertTrue(end.isClosed());
    byte[] answer = end.heard.getFirst();
    assertEquals(FrameKind.REFUSED.number(), answer[4]);
    String said = HandshakeCodec.readRefused(new WireReader().over(Unpooled.wrappedBuffer(answer), 5, answer.length))
        .reason();
    assertTrue(said.startsWith(reason), said);
  }

  private static Hello hello(int protocol, long cluster, long store, long life, long target) {
    return new Hello(protocol, new StoreIdentity(cluster, store, life), target, 0, RELEASED, Optional.empty());
  }

  private static byte[] body(Hello hello) {
    ByteBuf buffer = Unpooled.buffer();
    HandshakeCodec.write(buffer, hello);
    return ByteBufUtil.getBytes(buffer);
  }

  private static byte[] frame(int kind, byte[] body) {
    byte[] frame = new byte[5 + body.length];
    Unpooled.wrappedBuffer(frame).setInt(0, 1 + body.length).setByte(4, kind);
    System.arraycopy(body, 0, frame, 5, body.length);
    return frame;
  }

  @Test
  void nothingIsDeliveredOfAStoreWhileItsRefusalWaitsToLeave() {
    MemoryNet.End store = welcomed();
    store.other().stuck = true;
    store.sendRaw(frame(FrameKind.WELCOME.number(), new byte[26]));
    store.sendRaw(frame(FrameKind.REQUEST.number(), ByteBuffer.allocate(13).putLong(1).putInt(1).array()));
    time.run(5);
    assertEquals(List.of(), host.boxes.getFirst().questions);
    store.other().unstick();
    time.run(5);
    assertTrue(store.isClosed());
  }
}
