package io.vertikv.redis.reply;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplyCodecTest {
  private static final RespReply.Push PUSH = new RespReply.Push(List.of(RespReply.bulk("p")));
  /** One of every kind. */
  private static final Map<String, RespReply> GOLDEN = Map.ofEntries(
      Map.entry("01026f6b", RespReply.simple("ok")),
      Map.entry("0203455252", RespReply.error("ERR")),
      Map.entry("03fffffffffffffffe", RespReply.integer(-2)),
      Map.entry("04020062", new RespReply.Bulk(new byte[]{9, 0, 'b', 9}, 1, 2)),
      Map.entry("05", RespReply.NIL),
      Map.entry("06", RespReply.NIL_ARRAY),
      Map.entry("07023432", new RespReply.BigNumber("42")),
      Map.entry("083ff8000000000000", RespReply.decimal(1.5)),
      Map.entry("09", new RespReply.Bool(false)),
      Map.entry("0a", new RespReply.Bool(true)),
      Map.entry("0b020506", RespReply.array(RespReply.NIL, RespReply.NIL_ARRAY)),
      Map.entry("0c02050a", RespReply.map(List.of(RespReply.NIL, new RespReply.Bool(true)))),
      Map.entry("0d020509", RespReply.pairs(List.of(RespReply.NIL, new RespReply.Bool(false)))),
      Map.entry("0e0105", RespReply.set(List.of(RespReply.NIL))),
      Map.entry("0f01040170", PUSH),
      Map.entry("10037478740176", new RespReply.Verbatim("txt", new byte[]{'v'})),
      Map.entry("1102050a06",
          new RespReply.Attributed(List.of(RespReply.NIL, new RespReply.Bool(true)), RespReply.NIL_ARRAY)),
      Map.entry("13020506", new RespReply.Rows(List.of(RespReply.NIL, RespReply.NIL_ARRAY))),
      Map.entry("150506", new RespReply.ByProtocol(RespReply.NIL, RespReply.NIL_ARRAY)),
      Map.entry("1403312e30", new RespReply.Digits("1.0")),
      Map.entry("120f0104017005", new RespReply.After(PUSH, RespReply.NIL)));

  private static byte[] bytes(RespReply reply) {
    ByteWriter out = new ByteWriter();
    ReplyCodec.write(reply, out);
    return out.toByteArray();
  }

  @Test
  void everyKindIsWrittenLikeThisAndReadAgain() {
    GOLDEN.forEach((hex, reply) -> {
      assertEquals(hex, HexFormat.of().formatHex(bytes(reply)), reply.toString());
      ByteReader in = new ByteReader(HexFormat.of().parseHex(hex));
      assertArrayEquals(bytes(reply), bytes(ReplyCodec.read(in)));
      in.expectEnd();
    });
    // Several replies to one command, and encoded ones, are the front end's, and never travel.
    assertEquals(RespReply.class.getPermittedSubclasses().length - 2, GOLDEN.values().stream().map(RespReply::getClass)
        .distinct().count(), "a kind of reply is missing here");
  }

  @Test
  void inPlaceItIsTheSameReplyWithoutCopiesOfItsStrings() {
    byte[] whole = bytes(RespReply.array(List.copyOf(GOLDEN.values())));
    assertArrayEquals(whole, bytes(ReplyCodec.readInPlace(new ByteReader(whole))));
    byte[] page = bytes(RespReply.array(RespReply.bulk("key"), RespReply.bulk("value")));
    RespReply.Array read = (RespReply.Array) ReplyCodec.readInPlace(new ByteReader(page));
    assertEquals(List.of(new RespReply.Bulk(page, 4, 3), new RespReply.Bulk(page, 9, 5)), read.items());
  }

  @Test
  void everyCutIsNoticed() {
    byte[] whole = bytes(RespReply.array(List.copyOf(GOLDEN.values())));
    for (int length = 0; length < whole.length; length++) {
      byte[] part = Arrays.copyOf(whole, length);
      assertThrows(MalformedBytes.class, () -> ReplyCodec.read(new ByteReader(part)), "cut at " + length);
      assertThrows(MalformedBytes.class, () -> ReplyCodec.readInPlace(new ByteReader(part)), "cut at " + length);
    }
  }

  @Test
  void nothingNestsWithoutEnd() {
    RespReply deep = RespReply.NIL;
    for (int i = 1; i < ReplyCodec.DEPTH_MAX; i++) deep = RespReply.array(deep);
    bytes(deep);
    RespReply tooDeep = RespReply.array(deep);
    assertThrows(IllegalArgumentException.class, () -> bytes(tooDeep));
    byte[] hostile = new byte[10_000];
    for (int i = 0; i < hostile.length; i++) hostile[i] = (byte) (i % 2 == 0 ? 11 : 1);
    assertThrows(MalformedBytes.class, () -> ReplyCodec.read(new ByteReader(hostile)));
  }

  @Test
  void aCountThatLiesIsFoundBeforeThereIsMemoryForIt() {
    byte[] lying = new ByteWriter().u8(11).varint(1L << 40).toByteArray();
    assertThrows(MalformedBytes.class, () -> ReplyCodec.read(new ByteReader(lying)));
  }
}
