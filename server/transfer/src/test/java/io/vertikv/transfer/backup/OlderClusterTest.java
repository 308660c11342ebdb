package io.vertikv.transfer.backup;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.UserTable;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.load.Report;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a backup and a restore do with a cluster that lacks or refuses a command for its users, settings or folder. */
class OlderClusterTest {
  private static final RespReply UNKNOWN = RespReply.error(ErrorKind.UNKNOWN_COMMAND.text(" 'x'"));

  private final StringWriter said = new StringWriter();
  private final Report report = new Report(new PrintWriter(said), new PrintWriter(said));

  @Test
  void aRuleWithoutItsExactKeysIsNamedAndLeftOut() throws IOException {
    List<String> leftOut = new ArrayList<>();
    RespReply pages = RespReply.bulk("{\"settings\": [], \"rules\": [{\"rule\": \"r\"}]}");
    assertEquals(ClusterSettings.NONE, ClusterSettings
        .of(CannedServer.linkTo(request -> request.name().equals("CONFIG") ? UNKNOWN : pages), leftOut::add));
    assertEquals(List.of("the placement rule r: the placement leader is too old"), leftOut);
  }

  @ParameterizedTest
  @CsvSource({"ERR unknown command 'PLACEMENT', 1", "NOPERM no, 1", "ERR no store has that label, 0"})
  void aRefusedRuleIsALossUnlessTheStoresCannotMeetIt(String error, int losses) throws IOException {
    ClusterSettings backedUp = new ClusterSettings(new TreeMap<>(), new TreeMap<>(),
        new TreeMap<>(Map.of("r", new TreeMap<>(Map.of("replicas", "5")))));
    ClusterLink link = CannedServer
        .linkTo(request -> request.text(1).equals("SET") ? RespReply.error(error) : UNKNOWN);
    new RestoredSettings(link, backedUp, false).apply(report);
    assertEquals(losses, report.losses());
    assertTrue(said.toString().contains(error), said::toString);
  }

  @Test
  void usersThatWouldNotFitBesideTheClustersOwnAreAnObstacle() throws IOException {
    String rules = " on ~" + "k".repeat(UserTable.BYTES_MAX / 2);
    ClusterLink link = CannedServer.linkTo(
        request -> request.name().equals("ACL") ? RespReply.array(RespReply.bulk("user own" + rules)) : UNKNOWN);
    assertTrue(new RestoredUsers(link, List.of("user saved" + rules), "default").obstacles().getFirst()
        .contains("together exceed"));
  }

  @Test
  void aNodeWithoutJobsIsNoCopyButAnOutageIsNoAnswer() throws IOException {
    assertEquals(0, FolderOrigin.copiedTs(CannedServer.linkTo(_ -> UNKNOWN)));
    assertThrows(Refusal.class,
        () -> FolderOrigin.copiedTs(CannedServer.linkTo(_ -> RespReply.error("TRYAGAIN no leader"))));
  }

  @Test
  void aCopyThatDoesNotLearnItsDateCountsAsNewerThanAnyBackup() throws IOException {
    RespReply undated = RespReply.bulk(JsonObject.of("copiedTs", Long.MAX_VALUE).encode());
    assertEquals(Long.MAX_VALUE, FolderOrigin.copiedTs(CannedServer.linkTo(_ -> undated)));
  }

  @Test
  void anUnexpectedErrorIsNotTakenForAClusterWithoutSettings() {
    assertFails("ERR broken",
        () -> ClusterSettings.of(CannedServer.linkTo(_ -> RespReply.error("ERR broken")), report::lost));
  }
}
