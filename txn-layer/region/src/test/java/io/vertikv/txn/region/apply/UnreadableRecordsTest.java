package io.vertikv.txn.region.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.txn.StageRecord;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RouteCodec;
import io.vertikv.txn.region.once.RequestCodec;
import io.vertikv.txn.region.split.RegionSplit;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a later release or a bad disk has written is refused, and not read as something else. */
class UnreadableRecordsTest {
  private static final String ZERO = "0000000000000000 ";

  private static void assertRefused(String reason, Consumer<byte[]> decode, String... records) {
    for (String hex : records) {
      byte[] record = HexFormat.of().parseHex(hex.replace(" ", ""));
      String message = assertThrows(MalformedBytes.class, () -> decode.accept(record), hex).getMessage();
      assertTrue(message.contains(reason), message);
    }
  }

  @Test
  void anUnknownVersionIsRefused() {
    assertRefused("version", DuePartitions::decode, "02 00 00 00");
    assertRefused("version", InheritedLogs::decode, "02 00");
    assertRefused("version", DueDivision::decode, "7f" + ZERO + "01 00");
    assertRefused("version", RegionSplit::decode, "7f" + ZERO + ZERO + "00");
    assertRefused("version", StageRecord::decode, "02" + ZERO + ZERO + "01");
    assertRefused("version", RegionWrite::noticeOf, "00" + ZERO + ZERO + "00 00 00");
    assertRefused("version", record -> RequestCodec.entry(RegionKeys.requests(2, 7), record), "00 00", "03 00 00");
  }

  @Test
  void aCountThatDoesNotFitItsBytesIsRefused() {
    String minusOne = "ffffffffffffffffff01";
    assertRefused("counters", AppliedState::decode, "01" + ZERO.repeat(5) + minusOne,
        "01" + ZERO.repeat(5) + "00" + ZERO);
    assertRefused("routes", routes -> RouteCodec.decode(new ByteReader(routes)), minusOne, "8080808080808080 01");
    assertRefused("an outcome of", requests -> RequestCodec.decode(new ByteReader(requests)),
        "01" + ZERO + "01 02" + minusOne, "01" + ZERO + "01 02 09");
    assertRefused("prefixes of width", prefixes -> KeyPrefixes.read(new ByteReader(prefixes)), "ff 00", "00 01 61",
        "02 01 61", "01 808040" + "00".repeat(1 << 20));
  }

  @Test
  void aLeaseOfNoKindOrOfAnUnknownOneIsRefused() {
    assertRefused("a lease of the kinds", lease -> RetentionLease.readFrom(new ByteReader(lease)),
        "01 61 00" + ZERO + "01" + ZERO, "01 61 09" + ZERO + "01" + ZERO);
  }

  @Test
  void aWriteWithAnUnknownEffectIsRefused() {
    assertRefused("127", write -> WrittenVersions.read(Bytes.of(write), (_, _) -> {}),
        "02" + ZERO + ZERO + "00 00 00 7f");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "01", "02000000000000000776"})
  void aRowWithoutItsHeadIsDamage(String record) {
    assertEquals(EngineFailure.Kind.CORRUPTION,
        assertThrows(EngineFailure.class, () -> CommitRecord.decode(HexFormat.of().parseHex(record))).kind());
  }
}
