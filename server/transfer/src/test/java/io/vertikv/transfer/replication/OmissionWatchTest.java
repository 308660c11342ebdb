package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ExtraData;
import io.vertikv.transfer.copy.RedisServer;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the switch says about a master's raw keys and users if they cannot be read. */
class OmissionWatchTest {
  @AutoClose
  private final CannedServer master = new CannedServer().on("INFO", "-NOPERM no");

  private OmissionWatch watch(Set<ExtraData> accepted) throws IOException {
    RedisServer address = master.listen();
    return new OmissionWatch(() -> address, new CannedServer(), accepted);
  }

  @Test
  void aMasterThatRefusesInfoIsKnownByItsCommands() throws IOException {
    assertEquals("", watch(Set.of()).check());
    master.on("", "-NOPERM no");
    String summary = watch(Set.of()).check();
    assertTrue(summary.contains("raw-keys, if it has any (NOPERM no)"), summary);
  }

  @Test
  void aFailedLastCheckIsNamedUnlessTheOperatorAcceptsTheOmission() throws IOException {
    master.on("", "+no list").on("INFO", "raft_store:1");
    assertTrue(watch(Set.of()).checkLast().startsWith("the master's raw keys and users could not be checked"));
    assertEquals("",
        watch(ExtraData.ALL.stream().filter(kind -> !kind.isOptional()).collect(Collectors.toSet())).checkLast());
  }

  @Test
  void whatWasFoundEarlierIsNamedIfTheLastCheckFails() throws IOException {
    OmissionWatch watch = watch(Set.of());
    master.on("", "-NOPERM no");
    String found = watch.check();
    master.on("", "+no list");
    assertEquals(found, watch.checkLast());
  }

  @Test
  void acceptingOneKindDoesNotHideThatTheOthersWereNotChecked() throws IOException {
    master.on("", "+no list").on("INFO", "raft_store:1");
    assertTrue(watch(Set.of(ExtraData.USERS)).checkLast().contains("could not be checked"));
  }

  @Test
  @Tag("slow")
  void aMasterThatIsBusyForLongIsNotSaidToHaveDataThatIsLeftOut() throws IOException {
    master.on("", "-TRYAGAIN later").on("INFO", "raft_store:1");
    CannedServer.assertFails("later", watch(Set.of())::check);
  }
}
