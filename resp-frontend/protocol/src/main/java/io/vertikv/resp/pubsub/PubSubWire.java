package io.vertikv.resp.pubsub;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * What stores say to each other about channels.
 *
 * <pre>
 * request   kind u8 = 12 | version u8 = 1 | what u8 | life u64 of the sender | ...
 *   1 WISHES     number u64 | form u8: 1 changes, 2 all there are, 3 everything | count varint | (channel kind u8 | wanted u8 | name sized)*
 *   2 MESSAGES   loop u16 | number u64 | count varint | (channel kind u8 | channel sized | text sized)*
 *   3 COUNTS     as WISHES, with subscribers varint in place of wanted. WISHES is only read: a new node of 1.0.0 sends it
 * answer    version u8 = 1 | u8: 1 taken, 2 not understood without those before: send all
 * </pre>
 *
 * Channel kinds: 0 channel, 1 pattern, 2 shard channel. The number rises by one, separately for the wishes and for each loop's messages.
 * Messages without a higher number are dropped.
 */
final class PubSubWire {
  static final int CHANGES = 1;
  static final int ALL = 2;
  static final int EVERYTHING = 3;

  static final byte[] TAKEN = {1, 1};
  static final byte[] SEND_ALL = {1, 2};

  private static final int VERSION = 1;
  private static final int INTERESTS = 1;
  private static final int MESSAGES = 2;
  private static final int COUNTS = 3;
  private static final int HEAD_BYTES = 32;
  private static final int ITEM_BYTES = 12;

  /** One of the two requests. */
  sealed interface Body permits Interests, Messages {}

  /** @param subscribers 0: not wanted any more; WISHES give 1 for any number */
  record Change(ChannelInterest interest, int subscribers) {}

  /** @param number of the request since the sender's life began */
  record Interests(long life, long number, int form, List<Change> changes) implements Body {}

  /** @param loop of the sender; each has numbers of its own */
  record Messages(long life, int loop, long number, List<Publication> publications) implements Body {}

  private PubSubWire() {}

  static byte[] interests(long life, long number, int form, Collection<ChannelInterest> names,
      ToIntFunction<ChannelInterest> subscribers) {
    ByteWriter out = begin(COUNTS, life, HEAD_BYTES).u64(number).u8(form).varint(names.size());
    for (ChannelInterest each : names) {
      int count = subscribers.applyAsInt(each);
      out.u8(each.kind().ordinal()).varint(count).sized(each.name().array());
    }
    return out.toByteArray();
  }

  static byte[] messages(long life, int loop, long number, List<Publication> publications) {
    int bytes = HEAD_BYTES;
    for (Publication each : publications) bytes += ITEM_BYTES + each.channel().length() + each.textLength();
    ByteWriter out = begin(MESSAGES, life, bytes).u16(loop).u64(number).varint(publications.size());
    for (Publication each : publications)
      out.u8(each.kind().ordinal()).sized(each.channel().array()).varint(each.textLength())
          .raw(each.encoded(), each.textAt(), each.textLength());
    return out.toByteArray();
  }

  private static ByteWriter begin(int what, long life, int bytes) {
    return new ByteWriter(bytes).u8(RequestKind.PUBSUB.code()).u8(VERSION).u8(what).u64(life);
  }

  static Body read(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    if (in.u8() != RequestKind.PUBSUB.code()) throw new MalformedBytes("not about channels");
    int version = in.u8();
    if (version != VERSION) throw new MalformedBytes("version " + version + " of a pub/sub message");
    int what = in.u8();
    long life = in.u64();
    Body read = switch (what) {
      case INTERESTS, COUNTS -> new Interests(life, in.u64(), in.u8(), changes(in));
      case MESSAGES -> new Messages(life, in.u16(), in.u64(), publications(in));
      default -> throw new MalformedBytes("unknown kind of pub/sub message: " + what);
    };
    in.expectEnd();
    return read;
  }

  private static List<Change> changes(ByteReader in) {
    List<Change> changes = new ArrayList<>();
    for (long left = in.count(); left > 0; left--) {
      ChannelKind kind = kind(in);
      long subscribers = in.varint();
      if (subscribers < 0 || subscribers > Integer.MAX_VALUE) throw new MalformedBytes(subscribers + " subscribers");
      changes.add(new Change(new ChannelInterest(kind, Bytes.of(in.sized())), (int) subscribers));
    }
    return changes;
  }

  private static List<Publication> publications(ByteReader in) {
    List<Publication> publications = new ArrayList<>();
    for (long left = in.count(); left > 0; left--) {
      ChannelKind kind = kind(in);
      Bytes channel = Bytes.of(in.sized());
      publications.add(Publication.remote(kind, channel, in.sized()));
    }
    return publications;
  }

  private static ChannelKind kind(ByteReader in) {
    int number = in.u8();
    if (number >= ChannelKind.values().length) throw new MalformedBytes("unknown kind of channel " + number);
    return ChannelKind.values()[number];
  }

  /**
   * False: the store has to be told all.
   *
   * @throws MalformedBytes if the answer is neither of the two
   */
  static boolean taken(byte[] answer) {
    if (Arrays.equals(answer, TAKEN)) return true;
    if (Arrays.equals(answer, SEND_ALL)) return false;
    throw new MalformedBytes("an unknown answer of " + answer.length + " bytes to a pub/sub message");
  }
}
