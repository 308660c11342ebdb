package io.vertikv.proof.decoders;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.log.Payload;
import io.vertikv.raft.membership.Attachment;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.message.AppendRequest;
import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.message.InstallSnapshot;
import io.vertikv.raft.message.RaftMessage;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.raft.message.VoteRequest;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.codec.Challenge;
import io.vertikv.store.rpc.codec.HandshakeCodec;
import io.vertikv.store.rpc.codec.Hello;
import io.vertikv.store.rpc.codec.MessageCodec;
import io.vertikv.store.rpc.codec.Welcome;
import io.vertikv.store.rpc.codec.WireReader;
import io.vertikv.store.version.NodeVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The readers of messages between stores: of greetings, which come before the other side has proved itself, and of Raft's messages. */
final class StoreDecoders {
  private static final StoreIdentity STORE = new StoreIdentity(1, 2, 3);
  private static final NodeVersion VERSION = new NodeVersion("1.0.0", 30);
  private static final Optional<Challenge> CHALLENGE = Optional.of(new Challenge(true, 4, 5));

  private StoreDecoders() {}

  static TestedDecoder messages() {
    Hello hello = new Hello(HandshakeCodec.PROTOCOL, STORE, 6, 0, VERSION, CHALLENGE);
    Welcome welcome = new Welcome(HandshakeCodec.PROTOCOL, STORE, VERSION, CHALLENGE);
    return new TestedDecoder(random -> switch (random.nextInt(4)) {
      case 0 -> sample("hello", out -> HandshakeCodec.write(out, hello),
          in -> HandshakeCodec.transcript(HandshakeCodec.readHello(in), welcome));
      case 1 -> sample("welcome", out -> HandshakeCodec.write(out, welcome),
          in -> HandshakeCodec.transcript(hello, HandshakeCodec.readWelcome(in)));
      default -> {
        GroupMessage message = new GroupMessage(1, 2, raftMessage(random), 0);
        yield sample("Raft", out -> MessageCodec.write(out, message, MessageCodec.sizeBytes(message)),
            MessageCodec::read);
      }
    }, Vocabulary.of("\0 \1 \2 \5 \12 \100 \200 \303 \377 \0\0\0\0 \377\377\377\377", LengthForm.BIG_ENDIAN),
        List.of(MalformedBytes.class), new MemoryBound(64 << 10, 64));
  }

  private static RaftMessage raftMessage(RandomGenerator random) {
    LogMark mark = new LogMark(10, 4);
    Membership members = Membership.of(PeerSet.of(2, 3, 4 + random.nextInt(1000)));
    return switch (random.nextInt(5)) {
      case 0 -> new VoteRequest(3, 4, mark, random.nextBoolean());
      case 1 -> new Heartbeat(3, 4, 10, 1, 2);
      case 2 -> new InstallSnapshot(3, 4, new SnapshotMark(mark, members));
      default -> new AppendRequest(3, 4, mark, List.of(new LogEntry(11, 4, EntryKind.NO_OP, Payload.NONE),
          new LogEntry(12, 4, EntryKind.COMMAND, new EntryBytes(Bytes.of(Draws.bytes(20, random)))),
          new LogEntry(13, 4, EntryKind.MEMBERSHIP, new MembershipPayload(members, Attachment.NONE))), 10, 1);
    };
  }

  private static DecoderSample sample(String variant, Consumer<ByteBuf> write, Consumer<WireReader> read) {
    ByteBuf out = Unpooled.buffer();
    write.accept(out);
    return new DecoderSample(variant, ByteBufUtil.getBytes(out),
        input -> read.accept(new WireReader().over(Unpooled.wrappedBuffer(input.bytes()), 0, input.bytes().length)));
  }
}
