package io.vertikv.resp.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.reply.ReplyItems;
import io.vertikv.redis.reply.ReplyMeter;
import io.vertikv.redis.reply.RespReply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LongReplyTest {
  /** A part may be so much longer than wanted, whatever the length of its strings. */
  private static final int HEAD_BYTES_MAX = 16;

  private final Random random = new Random(5);

  @Test
  void inPartsItIsWhatItIsInOne() {
    for (int round = 0; round < 3_000; round++) {
      RespReply reply = draw(0);
      for (int version = 2; version <= 3; version++) {
        ByteBuf whole = Unpooled.buffer();
        RespEncoder.write(reply, version, whole);
        assertEquals(text(whole), inParts(reply, version, 1 + random.nextInt(60)), "round " + round);
      }
    }
  }

  private static String inParts(RespReply reply, int version, int bytes) {
    LongReply parts = new LongReply(reply, version);
    StringBuilder all = new StringBuilder();
    for (boolean last = false; !last;) {
      ByteBuf part = Unpooled.buffer();
      last = parts.writeTo(part, bytes);
      assertTrue(part.readableBytes() <= bytes + HEAD_BYTES_MAX, part.readableBytes() + " bytes in a part of " + bytes);
      all.append(text(part));
    }
    return all.toString();
  }

  private static String text(ByteBuf bytes) { return bytes.toString(StandardCharsets.ISO_8859_1); }

  private RespReply draw(int depth) {
    int kind = random.nextInt(depth == 3 ? 4 : 9);
    return switch (kind) {
      case 0 -> RespReply.NIL;
      case 1 -> RespReply.decimal(random.nextInt(100) / 8.0);
      case 2, 3 -> RespReply.bulk("x".repeat(random.nextInt(150)));
      case 4 -> RespReply.array(items(depth));
      case 5 -> RespReply.set(items(depth));
      case 6 -> RespReply.map(pairs(depth));
      case 7 -> RespEncoder.encoded(draw(depth + 1), 2);
      default -> RespReply.pairs(pairs(depth));
    };
  }

  private List<RespReply> items(int depth) {
    List<RespReply> items = new ArrayList<>();
    for (int i = random.nextInt(5); i > 0; i--) items.add(draw(depth + 1));
    return items;
  }

  private List<RespReply> pairs(int depth) {
    List<RespReply> flat = items(depth);
    flat.addAll(List.copyOf(flat));
    return flat;
  }

  @Test
  void manyItemsAreThoseThatWereAdded() {
    List<RespReply> expected = new ArrayList<>();
    List<RespReply> items = new ReplyItems(ReplyMeter.NONE);
    for (int i = 0; i < 10_000; i++) {
      RespReply item = i % 10 == 0 ? RespReply.decimal(i) : RespReply.bulk(i + "v".repeat(random.nextInt(90)));
      items.add(item);
      expected.add(item);
    }
    assertEquals(encoded(expected), encoded(items));
  }

  private static String encoded(List<RespReply> items) {
    ByteBuf out = Unpooled.buffer();
    RespEncoder.write(RespReply.array(items), 2, out);
    return text(out);
  }
}
