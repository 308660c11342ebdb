package io.vertikv.store.rpc.codec;

import java.util.Optional;
import java.util.List;
import java.util.stream.IntStream;
import io.netty.buffer.Unpooled;
import io.netty.buffer.ByteBufUtil;
import io.vertikv.store.rpc.ClusterSecret;
import io.netty.buffer.ByteBuf;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.version.NodeVersion;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The bytes of the first frames. They only ever get more fields at their end, so that any two versions can tell each other why
 * they do not match; readers skip what follows. Older programs write no version, and so does {@link NodeVersion#UNTOLD}.
 *
 * <pre>
 *   Hello    magic "VERTIKVW" | protocol u16 | cluster u64 | store u64 | incarnation u64 | target u64 | loop u16 | [version | [challenge]]
 *   Welcome  protocol u16 | cluster u64 | store u64 | incarnation u64 | [version | [challenge]]
 *   Refused  reason: length u32, UTF-8
 *   version  newest cluster version that it understands u16 | program: length u8, UTF-8
 *   challenge  u8: 0 none, 1 a proof is optional, 2 it is required | nonce, 16 bytes, unless 0
 *   Proof    count u8 | proof, 32 bytes each
 * </pre>
 */
public final class HandshakeCodec {
  /** The newest protocol spoken here, and the oldest understood. */
  public static final int PROTOCOL = 1;
  public static final int PROTOCOL_OLDEST = 1;
  public static final int HELLO_BYTES = 8 + 2 + 4 * 8 + 2;
  public static final int WELCOME_BYTES = 2 + 3 * 8;
  private static final long MAGIC = 0x56455254494B5657L;
  private static final int CHALLENGE_BYTES = 1 + 2 * 8;
  private static final int NO_CHALLENGE = 0;
  private static final int PROOF_OPTIONAL = 1;
  private static final int PROOF_REQUIRED = 2;

  private HandshakeCodec() {}

  public static void write(ByteBuf out, Hello hello) {
    identity(out.writeLong(MAGIC).writeShort(hello.protocol()), hello.from());
    version(out.writeLong(hello.target()).writeShort(hello.loop()), hello.version());
    hello.challenge().ifPresent(challenge -> challenge(out, challenge));
  }

  public static Hello readHello(WireReader in) {
    if (in.u64() != MAGIC) throw new MalformedBytes("not a greeting of VertiKV");
    return new Hello(in.u16(), identity(in), in.u64(), in.u16(), version(in), challenge(in));
  }

  public static void write(ByteBuf out, Welcome welcome) {
    identity(out.writeShort(welcome.protocol()), welcome.from());
    version(out, welcome.version());
    welcome.challenge().ifPresent(challenge -> challenge(out, challenge));
  }

  public static Welcome readWelcome(WireReader in) {
    return new Welcome(in.u16(), identity(in), version(in), challenge(in));
  }

  /** What a version takes behind the fields that all programs write. */
  public static int versionBytes(NodeVersion version) {
    return version.equals(NodeVersion.UNTOLD) ? 0 : 2 + 1 + version.program().getBytes(StandardCharsets.UTF_8).length;
  }

  private static void version(ByteBuf out, NodeVersion version) {
    if (version.equals(NodeVersion.UNTOLD)) return;
    byte[] program = version.program().getBytes(StandardCharsets.UTF_8);
    out.writeShort(version.newest()).writeByte(program.length).writeBytes(program);
  }

  /** Nobody knows a cluster version 0. */
  private static NodeVersion version(WireReader in) {
    int newest = in.remaining() == 0 ? 0 : in.u16();
    if (newest == 0) return NodeVersion.UNTOLD;
    int length = in.u8();
    if (length > NodeVersion.PROGRAM_BYTES_MAX) throw new MalformedBytes("a version of " + length + " bytes");
    return new NodeVersion(printable(in.copy(length)), newest);
  }

  /** What a challenge takes behind the version. */
  public static int challengeBytes(Optional<Challenge> challenge) {
    return challenge.isPresent() ? CHALLENGE_BYTES : 0;
  }

  private static void challenge(ByteBuf out, Challenge challenge) {
    out.writeByte(challenge.required() ? PROOF_REQUIRED : PROOF_OPTIONAL).writeLong(challenge.nonceHigh())
        .writeLong(challenge.nonceLow());
  }

  private static Optional<Challenge> challenge(WireReader in) {
    int kind = in.remaining() == 0 ? NO_CHALLENGE : in.u8();
    if (kind > PROOF_REQUIRED) throw new MalformedBytes("a challenge of kind " + kind);
    return kind == NO_CHALLENGE
        ? Optional.empty()
        : Optional.of(new Challenge(kind == PROOF_REQUIRED, in.u64(), in.u64()));
  }

  /** What proofs are made of: both greetings, up to the end of their challenges. */
  public static byte[] transcript(Hello hello, Welcome welcome) {
    ByteBuf both = Unpooled.buffer();
    write(both, hello);
    write(both, welcome);
    return ByteBufUtil.getBytes(both);
  }

  public static void writeProofs(ByteBuf out, List<byte[]> proofs) {
    out.writeByte(proofs.size());
    proofs.forEach(out::writeBytes);
  }

  public static List<byte[]> readProofs(WireReader in) {
    int count = in.u8();
    if (count > ClusterSecret.KEYS_MAX) throw new MalformedBytes(count + " proofs");
    return IntStream.range(0, count).mapToObj(_ -> in.copy(ClusterSecret.PROOF_BYTES)).toList();
  }

  /** The reason's bytes, as they are sent. */
  public static byte[] reasonBytes(Refused refused) {
    byte[] bytes = refused.reason().getBytes(StandardCharsets.UTF_8);
    return bytes.length <= Refused.REASON_BYTES_MAX ? bytes : Arrays.copyOf(bytes, Refused.REASON_BYTES_MAX);
  }

  /** A stranger's words, fit for one line of a log. */
  public static Refused readRefused(WireReader in) {
    int length = in.length();
    if (length > Refused.REASON_BYTES_MAX) throw new MalformedBytes("a reason of " + length + " bytes");
    return new Refused(printable(in.copy(length)));
  }

  /** The result is not longer in UTF-8, as it would be with U+FFFD in the place of a malformed byte. */
  private static String printable(byte[] text) {
    return new String(text, StandardCharsets.UTF_8).replaceAll("[\\p{Cntrl}\\u2028\\u2029\\ufffd]", "?");
  }

  private static void identity(ByteBuf out, StoreIdentity identity) {
    out.writeLong(identity.cluster()).writeLong(identity.store()).writeLong(identity.incarnation());
  }

  private static StoreIdentity identity(WireReader in) {
    long cluster = in.u64();
    long store = in.u64();
    long incarnation = in.u64();
    if (store <= 0 || incarnation <= 0) throw new MalformedBytes("store " + store + " in incarnation " + incarnation);
    return new StoreIdentity(cluster, store, incarnation);
  }
}
