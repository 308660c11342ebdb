package io.vertikv.search.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.command.Args;
import io.vertikv.search.index.SearchRound;
import io.vertikv.search.index.WordCounts;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.SharedSettings;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SearchWireTest {
  private static final List<KeyRange> RANGES = List.of(new KeyRange(new byte[]{1}, new byte[]{2}));

  @Test
  void aRequest() {
    byte[] bytes = new SearchRequest(3, 5, true, 9, RANGES, Args.of(0, new byte[]{'q'}), SearchRound.ONLY).encode();

    assertBytes("56 01 0003 0000000000000005 01 09 01 0101 0102 01 0171", bytes);
    assertArrayEquals(bytes, SearchRequest.decode(bytes).encode());
  }

  @Test
  void aRequestOfALaterRound() {
    assertLaterRound("02", SearchRound.Protocol.UNMARKED_ROWS);
    assertLaterRound("03", SearchRound.Protocol.MARKED_ROWS);
  }

  private static void assertLaterRound(String version, SearchRound.Protocol protocol) {
    SearchRound round = SearchRound.first(protocol).with(new WordCounts(7, 8, List.of(2L))).at(Bytes.of(new byte[]{6}));
    byte[] bytes = new SearchRequest(3, 5, true, 9, RANGES, Args.of(0, new byte[]{'q'}), round).encode();
    assertBytes("56 " + version + " 0003 0000000000000005 01 09 01 0101 0102 01 0171 01 07080102 01 0106", bytes);
    assertEquals(round, SearchRequest.decode(bytes).round());
    bytes[1] = 4;
    assertThrows(MalformedBytes.class, () -> SearchRequest.decode(bytes));
  }

  @Test
  void answers() {
    SearchAnswer.Catalog catalog = new SearchAnswer.Catalog(7, SharedSettings.NONE);
    byte[] part = new SearchAnswer(RANGES, catalog, new SearchAnswer.Part(new byte[]{9})).encode();

    assertBytes("01 01 0101 0102 01 0000000000000007 00 00 01 0109", part);
    assertArrayEquals(part, SearchAnswer.decode(part).encode());
    assertAnswer("01 00 00 00", new SearchAnswer.Nothing());
    assertAnswer("01 00 00 02 0145", new SearchAnswer.Refused("E"));
    assertAnswer("01 00 00 03", new SearchAnswer.Outdated());
    assertAnswer("01 00 00 04 07080102", new SearchAnswer.Counts(new WordCounts(7, 8, List.of(2L))));
    assertThrows(MalformedBytes.class, () -> SearchAnswer.decode(new byte[]{1, 0, 0, 5}));
  }

  @Test
  void aNotice() {
    IndexNotices.Notice notice = new IndexNotices.Notice(new IndexNotices.Pace(true, List.of(5L)),
        new TreeMap<>(Map.of(3, 7L)));

    assertBytes("57 01 01 01 0000000000000005 01 0003 0000000000000007", notice.encode());
    assertEquals(notice, IndexNotices.Notice.decode(notice.encode()));
  }

  private static void assertAnswer(String hex, SearchAnswer.Result result) {
    assertBytes(hex, SearchAnswer.of(result).encode());
    assertEquals(SearchAnswer.of(result), SearchAnswer.decode(SearchAnswer.of(result).encode()));
  }

  private static void assertBytes(String hex, byte[] bytes) {
    assertEquals(hex.replace(" ", ""), HexFormat.of().formatHex(bytes));
  }
}
