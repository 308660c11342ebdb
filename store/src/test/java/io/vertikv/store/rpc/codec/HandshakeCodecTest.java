package io.vertikv.store.rpc.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.ClusterSecret;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.version.NodeVersion;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HandshakeCodecTest {
  private static final StoreIdentity STORE = new StoreIdentity(0xC0FFEE, 2, 9);

  @Test
  void aHelloHasItsBytes() {
    ByteBuf bytes = Unpooled.buffer();
    Hello hello = new Hello(1, STORE, 3, 4, NodeVersion.UNTOLD, Optional.empty());
    HandshakeCodec.write(bytes, hello);
    assertEquals(HandshakeCodec.HELLO_BYTES, bytes.readableBytes());
    assertEquals("56455254494b5657" + "0001" + "0000000000c0ffee" + "0000000000000002" + "0000000000000009"
        + "0000000000000003" + "0004", ByteBufUtil.hexDump(bytes));
    assertEquals(hello, HandshakeCodec.readHello(reader(bytes)));
    assertEquals(hello, HandshakeCodec.readHello(reader(bytes.writeLong(77))));
  }

  @Test
  void aWelcomeHasItsBytes() {
    ByteBuf bytes = Unpooled.buffer();
    Welcome welcome = new Welcome(1, STORE, NodeVersion.UNTOLD, Optional.empty());
    HandshakeCodec.write(bytes, welcome);
    assertEquals(HandshakeCodec.WELCOME_BYTES, bytes.readableBytes());
    assertEquals("0001" + "0000000000c0ffee" + "0000000000000002" + "0000000000000009", ByteBufUtil.hexDump(bytes));
    assertEquals(welcome, HandshakeCodec.readWelcome(reader(bytes.writeLong(77))));
  }

  /** Behind what programs of 503a928 read, who skip the rest. */
  @Test
  void aVersionFollowsTheFieldsThatAllProgramsWrite() {
    NodeVersion version = new NodeVersion("1.2", 3);
    Hello hello = new Hello(1, STORE, 3, 4, version, Optional.empty());
    ByteBuf bytes = Unpooled.buffer();
    HandshakeCodec.write(bytes, hello);
    assertEquals(HandshakeCodec.HELLO_BYTES + HandshakeCodec.versionBytes(version), bytes.readableBytes());
    assertEquals("0003" + "03" + "312e32", ByteBufUtil.hexDump(bytes).substring(2 * HandshakeCodec.HELLO_BYTES));
    assertEquals(hello, HandshakeCodec.readHello(reader(bytes.writeLong(77))));
    Welcome welcome = new Welcome(1, STORE, version, Optional.empty());
    ByteBuf answer = Unpooled.buffer();
    HandshakeCodec.write(answer, welcome);
    assertEquals("0003" + "03" + "312e32", ByteBufUtil.hexDump(answer).substring(2 * HandshakeCodec.WELCOME_BYTES));
    assertEquals(welcome, HandshakeCodec.readWelcome(reader(answer.writeLong(77))));
    assertThrows(MalformedBytes.class,
        () -> HandshakeCodec.readHello(reader(bytes.copy(0, HandshakeCodec.HELLO_BYTES + 4))));
  }

  /** Behind what programs of cluster version 5 read. The proof was computed with Python's hashlib and hmac. */
  @Test
  void aChallengeFollowsTheVersionAndProofsCoverBothGreetings() {
    NodeVersion version = new NodeVersion("1", 6);
    Hello hello = new Hello(1, STORE, 3, 4, version, Optional.of(new Challenge(true, 1, 2)));
    Welcome welcome = new Welcome(1, STORE, version, Optional.of(new Challenge(false, 3, 4)));
    byte[] transcript = HandshakeCodec.transcript(hello, welcome);
    String store = "0001" + "0000000000c0ffee" + "0000000000000002" + "0000000000000009";
    assertEquals("56455254494b5657" + store + "0000000000000003" + "0004" + "00060131" + "02" + "0000000000000001"
        + "0000000000000002"
        + store + "00060131" + "01" + "0000000000000003" + "0000000000000004", ByteBufUtil.hexDump(transcript));
    WireReader both = reader(Unpooled.wrappedBuffer(transcript));
    assertEquals(hello, HandshakeCodec.readHello(both));
    assertEquals(welcome, HandshakeCodec.readWelcome(both));
    ByteBuf frame = Unpooled.buffer();
    HandshakeCodec.writeProofs(frame,
        ClusterSecret.of("shop", List.of("secr\u00e9t"), false).proofs(ClusterSecret.Purpose.DIALER, transcript));
    assertEquals("01" + "5679a2cae5324ad0d0628060ff659b60f066b751245e1b41ea8b33c29e6a333a", ByteBufUtil.hexDump(frame));
    assertEquals(1, HandshakeCodec.readProofs(reader(frame)).size());
    assertThrows(MalformedBytes.class,
        () -> HandshakeCodec.readProofs(reader(Unpooled.buffer().writeByte(3).writeZero(96))));
  }

  @Test
  void whatIsNoGreetingIsRefused() {
    ByteBuf bytes = Unpooled.buffer();
    HandshakeCodec.write(bytes, new Hello(1, STORE, 3, 4, NodeVersion.UNTOLD, Optional.empty()));
    assertThrows(MalformedBytes.class, () -> HandshakeCodec.readHello(reader(bytes.copy().setByte(7, 'V'))));
    assertThrows(MalformedBytes.class, () -> HandshakeCodec.readHello(reader(bytes.copy().setLong(18, 0))));
    for (int length = 0; length < HandshakeCodec.HELLO_BYTES; length++) {
      ByteBuf cut = bytes.copy(0, length);
      assertThrows(MalformedBytes.class, () -> HandshakeCodec.readHello(reader(cut)));
    }
  }

  @Test
  void aVersionThatIsNotUtf8IsReadAsQuestionMarks() {
    ByteBuf bytes = Unpooled.buffer();
    HandshakeCodec.write(bytes, new Hello(1, STORE, 3, 4, NodeVersion.UNTOLD, Optional.empty()));
    bytes.writeShort(2).writeByte(NodeVersion.PROGRAM_BYTES_MAX);
    for (int i = 0; i < NodeVersion.PROGRAM_BYTES_MAX; i++) bytes.writeByte(0xFF);
    assertEquals(new NodeVersion("?".repeat(NodeVersion.PROGRAM_BYTES_MAX), 2),
        HandshakeCodec.readHello(reader(bytes)).version());
  }

  @Test
  void aReasonIsOneLineOfBoundedLength() {
    assertEquals("no?admittance?[31m",
        read(HandshakeCodec.reasonBytes(new Refused("no\nadmittance\u001b[31m"))).reason());
    assertEquals(Refused.REASON_BYTES_MAX, HandshakeCodec.reasonBytes(new Refused("x".repeat(5000))).length);
    assertThrows(MalformedBytes.class, () -> read("x".repeat(301).getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void aVersionThatIsTooLongIsMalformed() {
    ByteBuf bytes = Unpooled.buffer();
    HandshakeCodec.write(bytes, new Welcome(1, STORE, NodeVersion.UNTOLD, Optional.empty()));
    bytes.writeShort(3).writeByte(NodeVersion.PROGRAM_BYTES_MAX + 1).writeZero(NodeVersion.PROGRAM_BYTES_MAX + 1);
    assertThrows(MalformedBytes.class, () -> HandshakeCodec.readWelcome(reader(bytes)));
  }

  @Test
  void anUnknownChallengeOrAnIncarnationOfZeroIsMalformed() {
    ByteBuf bytes = Unpooled.buffer();
    HandshakeCodec.write(bytes, new Welcome(1, STORE, new NodeVersion("1", 6), Optional.empty()));
    assertThrows(MalformedBytes.class, () -> HandshakeCodec.readWelcome(reader(bytes.copy().setLong(18, 0))));
    assertThrows(MalformedBytes.class, () -> HandshakeCodec.readWelcome(reader(bytes.writeByte(3).writeZero(16))));
  }

  private static Refused read(byte[] reason) {
    return HandshakeCodec.readRefused(reader(Unpooled.buffer().writeInt(reason.length).writeBytes(reason)));
  }

  private static WireReader reader(ByteBuf bytes) {
    return new WireReader().over(bytes, 0, bytes.readableBytes());
  }

  @Test
  void aVersionThatIsNotToldTakesNoBytes() {
    ByteBuf bytes = Unpooled.buffer();
    HandshakeCodec.write(bytes, new Hello(1, STORE, 3, 4, NodeVersion.UNTOLD, Optional.empty()));
    assertEquals(HandshakeCodec.HELLO_BYTES + HandshakeCodec.versionBytes(NodeVersion.UNTOLD), bytes.readableBytes());
  }
}
