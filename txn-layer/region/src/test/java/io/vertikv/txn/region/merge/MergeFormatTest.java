package io.vertikv.txn.region.merge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.raft.log.LogMark;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class MergeFormatTest {
  private static final RegionEpoch EPOCH = new RegionEpoch(2, 3);
  private static final String EPOCH_HEX = u64(2) + u64(3);
  private static final MergeState.Frozen FROZEN = new MergeState.Frozen(7, EPOCH, new LogMark(8, 9));
  private static final String FROZEN_HEX = u64(7) + EPOCH_HEX + u64(8) + u64(9);

  private static String u64(long value) { return HexFormat.of().toHexDigits(value); }

  private static <T> void assertBytes(String hex, T value, Function<T, byte[]> encode, Function<byte[], T> decode) {
    assertEquals(hex, HexFormat.of().formatHex(encode.apply(value)));
    assertEquals(value, decode.apply(HexFormat.of().parseHex(hex)));
    assertThrows(MalformedBytes.class, () -> decode.apply(HexFormat.of().parseHex(hex + "00")));
  }

  @Test
  void entriesKeepTheirBytes() {
    Map.<String, MergeEntry>of(
        "43" + u64(4) + u64(5) + u64(7) + EPOCH_HEX, new MergeEntry.Freeze(new RegionEpoch(4, 5), 7, EPOCH),
        "44" + u64(8), new MergeEntry.Thaw(8),
        "45" + EPOCH_HEX + u64(6) + u64(8) + u64(9), new MergeEntry.TakeOver(EPOCH, 6, new LogMark(8, 9)),
        "46" + EPOCH_HEX, new MergeEntry.Cancel(EPOCH))
        .forEach((hex, entry) -> assertBytes(hex, entry, MergeEntry::encode, MergeEntry::decode));
  }

  @Test
  void theStateKeepsItsBytes() {
    assertBytes("01" + u64(4) + "00", new MergeState(4, null), MergeState::encode, MergeState::decode);
    assertBytes("01" + u64(4) + "01" + FROZEN_HEX, new MergeState(4, FROZEN), MergeState::encode, MergeState::decode);
  }

  @Test
  void questionsAndAnswersKeepTheirBytes() {
    assertBytes("190102" + u64(6) + u64(4) + "016d" + "01" + u64(5) + FROZEN_HEX + "01" + "0178" + "0174",
        new MergeQuestion(MergeQuestion.Wish.COMMIT, 6, 4, Bytes.utf8("m"), new TreeSet<>(Set.of(5L)), FROZEN,
            new TreeMap<>(Map.of(Bytes.utf8("x"), Bytes.utf8("t")))),
        MergeQuestion::encode, MergeQuestion::decode);
    Map.<String, MergeAnswer>of(
        "0100" + u64(5), new MergeAnswer.Unknown(5),
        "0101" + EPOCH_HEX, new MergeAnswer.Ready(EPOCH),
        "0102026e6f", new MergeAnswer.Declined("no"),
        "010301" + u64(7) + "00000203050105",
        new MergeAnswer.Merged(new RegionRoute(7, KeyRange.ALL, EPOCH, 5, List.of(5L))),
        "0104", new MergeAnswer.Cancelled())
        .forEach((hex, answer) -> assertBytes(hex, answer, MergeAnswer::encode, MergeAnswer::decode));
  }

  @Test
  void unknownVersionsAndKindsAreRefused() {
    String question = u64(6) + u64(4) + "016d" + "00" + FROZEN_HEX + "00";
    Map.<String, Consumer<byte[]>>of("47" + EPOCH_HEX, MergeEntry::decode, "02" + u64(4) + "00", MergeState::decode,
        "0204", MergeAnswer::decode, "0105", MergeAnswer::decode, "190200" + question, MergeQuestion::decode,
        "190104" + question, MergeQuestion::decode)
        .forEach(
            (hex, decode) -> assertThrows(MalformedBytes.class, () -> decode.accept(HexFormat.of().parseHex(hex))));
  }
}
