package io.vertikv.transfer.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.redis.reply.RespReply;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplyValuesTest {
  private static List<RespReply> numbers(int count) {
    return IntStream.range(0, count).mapToObj(RespReply::integer).toList();
  }

  @Test
  void aListDiffersFromItsBeginningAndFromNil() {
    assertEquals(2, ReplyValues.mismatch(numbers(2), numbers(3)));
    assertEquals("missing", ReplyValues.shown(numbers(2), 2));
    assertFalse(ReplyValues.areEqual(RespReply.array(numbers(1)), RespReply.NIL));
  }

  @Test
  void aLongListIsShownInPart() {
    assertEquals("[0 1 2 3 4 5 6 7 ...]", ReplyValues.shown(RespReply.array(numbers(9))));
  }

  @Test
  void aReplyWithoutAStringStillTakesMemory() {
    assertEquals(3L * ReplyValues.OVERHEAD_BYTES + 2,
        ReplyValues.bytes(RespReply.array(RespReply.NIL, RespReply.bulk("ab"))));
  }
}
