package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.group.VoterCopies;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bytes of a question for copies and of its answer. */
class CopiesWireTest {
  private static final String QUESTION = "a8 01 01 61 03";
  private static final String ANSWER = "01 01 62 07";

  private static byte[] hex(String text) { return HexFormat.of().parseHex(text.replace(" ", "")); }

  private static ReplicationOperation read(String text) { return ReplicationOperation.read(new ByteReader(hex(text))); }

  @Test
  void itIsWrittenLikeThis() {
    ByteWriter out = new ByteWriter();
    new ReplicationOperation(new byte[]{'a'}, 3, failure -> {}).writeTo(out);
    assertArrayEquals(hex(QUESTION), out.toByteArray());
    assertTrue(ReplicationOperation.isNext(new ByteReader(hex(QUESTION))));
    read(QUESTION).keys(key -> assertArrayEquals(new byte[]{'a'}, key));
  }

  @Test
  void theAnswerNamesTheEndOfTheRegionAndTheStores() {
    ReplicationOperation asked = read(QUESTION);
    asked.recall(hex(ANSWER));
    assertEquals(Set.of(7L), asked.stores());
    assertArrayEquals(new byte[]{'b'}, asked.rangeEnd());
    assertArrayEquals(hex(ANSWER), asked.outcome());
  }

  @Test
  void versionTwoOfTheAnswerHasTheSetsOfVoters() {
    byte[] answer = hex("02 01 62 02 03 01 07 02 00 07 09");
    ReplicationOperation asked = read(QUESTION);
    asked.recall(answer);
    assertEquals(List.of(new VoterCopies(3, Set.of(7L)), new VoterCopies(2, Set.of())), asked.voters());
    assertEquals(Set.of(7L, 9L), asked.stores());
    assertArrayEquals(answer, asked.outcome());
    asked.recall(hex(ANSWER));
    assertEquals(List.of(), asked.voters());
  }

  @ParameterizedTest
  @CsvSource({"37, 01 00 01 02 03", "38, 02 00 01 03 03 01 02 03 01 02 03"})
  void aLeaderNamesItsVotersOnlyOnceAllStoresCanReadThat(int clusterVersion, String answer, @TempDir Path folder)
      throws IOException {
    TestReplicas replicas = new TestReplicas(folder, RegionConfig.defaults(),
        new ClusterVersion(ClusterVersion.newest().node(), clusterVersion));
    List<RegionFailure> ends = new ArrayList<>();
    ReplicationOperation asked = new ReplicationOperation(new byte[]{'a'}, 3, ends::add);
    TestReplica leader = replicas.leader();
    leader.region.submit(asked);
    leader.region.flush();
    replicas.loop.until(() -> !ends.isEmpty());
    assertArrayEquals(hex(answer), asked.outcome());
  }

  @Test
  void whatNobodyWroteIsRefused() {
    for (String text : new String[]{"a8 01 01 61 8080808008", "a8 01 01 61 ffffffffffffffffff01", "a8 02 01 61 03",
        "a8 01 01 61 03 00", "a8 01 05 61"})
      assertThrows(MalformedBytes.class, () -> read(text), text);
    for (String text : new String[]{"03 01 62", "02 01 62 01 03 ffffffffffffffffff01", "02 01 62",
        "02 01 62 01 01 02 07 09", "02 01 62 01 03 02 07"})
      assertThrows(MalformedBytes.class, () -> read(QUESTION).recall(hex(text)), text);
  }
}
