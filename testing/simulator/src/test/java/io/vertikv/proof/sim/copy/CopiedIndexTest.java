package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimSearch;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index of {@link CopiedBank} after a loss of commits, at a standby and during a restore. */
class CopiedIndexTest {
  private static final Set<SimFeature> WITH_SEARCH = Set.of(SimFeature.FRONT_END, SimFeature.SEARCH);

  private final SimRandom random = new SimRandom(1);
  private final SimScheduler time = new SimScheduler(random.of("ties"));
  private final SimThreads threads = new SimThreads(time, () -> {});
  private final CopyWorld world = new CopyWorld(random, time, threads, new SimTrace(time, false),
      new Swarm(random, Focus.NONE, WITH_SEARCH, Set.of(), true), Mutation.NONE);
  private final Histories histories = new Histories();
  private final CopiedBank bank = new CopiedBank(world, histories);
  private final Site primary = new Site(world, "primary", true, WITH_SEARCH);
  private final SimProcess tool = new SimProcess(world, 1);

  @AfterEach
  void close() {
    threads.close();
    world.close();
  }

  /** Returns the last reply. */
  private RespReply ask(Site site, String... commands) throws IOException {
    return ask(tool.to(site), commands);
  }

  private RespReply ask(RespLink.Opener opener, String... commands) throws IOException {
    try (RespLink link = opener.open()) {
      RespReply reply = null;
      for (String command : commands) {
        List<String> words = List.of(command.split(" "));
        link.send(List.of(WriteCommand.of(0, words.getFirst(), words.subList(1, words.size())).words()));
        reply = link.in().reply();
      }
      return reply;
    }
  }

  private void assertIndexIsBlamed() {
    String said = assertThrows(SimViolation.class, () -> bank.read(primary)).getMessage();
    assertTrue(said.contains("keys for the transfers"), said);
  }

  @Test
  void onlyATransferBeforeAnUnevenLossMayLackItsDocumentOrItsRecord() throws IOException {
    bank.transferAt(primary);
    int first = histories.transfers() - 1;
    bank.transferAt(primary);
    ask(primary, "DEL document:" + first, "DEL transfer:" + (histories.transfers() - 1));
    assertIndexIsBlamed();
    assertTrue(bank.readAfterUnevenLoss(primary).records().get(first));

    bank.transferAt(primary);
    ask(primary, "DEL document:" + (histories.transfers() - 1));
    assertIndexIsBlamed();
  }

  @Test
  void afterAnUnevenLossAQueryMustFindEachDocumentThatIsLeft() throws IOException {
    bank.transferAt(primary);
    bank.readAfterUnevenLoss(primary);
    ask(primary, "HSET document:" + (histories.transfers() - 1) + " id -1");
    assertIndexIsBlamed();
  }

  @Test
  void theTokenOfAWriterDoesNotLiftTheRulesOfARestrictedUser() throws IOException {
    bank.transferAt(primary);
    ask(primary, "FT.CREATE secret PREFIX 1 secret: SCHEMA t TAG", "ACL SETUSER narrow on >pw +@all ~own:*");
    RespLink.Opener inside = tool.inside(primary.running().getFirst());
    assertEquals(RespReply.OK, ask(inside, "STANDBY WRITER 7", "STANDBY SET  7 {\"writer\":7}"));
    for (String command : List.of("FT.CREATE i PREFIX 1 secret: SCHEMA t TAG", "FT.DROPINDEX secret",
        "FT.SEARCH secret *", "FT.DROPINDEX secret DD")) {
      String reply = ask(inside, "STANDBY WRITER 7", "AUTH narrow pw", command).toString();
      assertTrue(reply.contains(command.matches(".*(SEARCH|DD).*") ? "NOPERM" : "READONLY"), command + ": " + reply);
    }
    assertEquals(RespReply.OK, ask(inside, "STANDBY WRITER 7", "FT.CREATE i PREFIX 1 secret: SCHEMA t TAG"));
  }

  @Test
  void aRestoredIndexForWhichTheHeapHasNoRoomIsBuiltWhenAnotherIsDropped() throws IOException {
    bank.transferAt(primary);
    ask(primary, "FLUSHALL", "HSET k c red");
    assertEquals(RespReply.OK, ask(primary, Stream.concat(Stream.of("STANDBY WRITER RESTORE"),
        IntStream.range(0, SimSearch.INDEXES_MAX * 3 / 2)
            .mapToObj(each -> "FT._CREATEIFNX other" + each + " PREFIX 1 none SCHEMA c TAG"))
        .toArray(String[]::new)));
    world.pass(2_000);
    assertEquals(RespReply.OK, ask(primary, "STANDBY WRITER RESTORE", "FT._CREATEIFNX i SCHEMA c TAG"));
    assertEquals(RespReply.error(
        "TRYAGAIN the heap of a node has no room for the index; give that node more memory, or drop other indexes"),
        ask(primary, "FT.SEARCH i *"));
    assertEquals(RespReply.array(List.of(RespReply.integer(0))), ask(primary, "FT.SEARCH other0 *"));

    ask(primary, "HSET meanwhile c red", "FT.DROPINDEX other0");

    assertEquals(RespReply.array(List.of(RespReply.integer(2))), ask(primary, "FT.SEARCH i @c:{red} LIMIT 0 0"));
  }

  @Test
  void aStandbyRefusesEachFormOfAChangeOfDefinitions() throws IOException {
    bank.transferAt(primary);
    Site copy = new Site(world, "standby", true, WITH_SEARCH);
    CheckedStandby standby = new CheckedStandby(world, histories, bank, copy, primary, false);
    standby.follow(false);
    standby.awaitCopy();
    assertChangesAreRefused(copy, "READONLY");
  }

  @Test
  void aRestoreRefusesEachFormOfAChangeOfDefinitions() throws IOException {
    bank.transferAt(primary);
    try (ClusterLink restore = new ClusterLink(CopyState.restoring(tool.to(primary)))) {
      assertEquals(Optional.empty(), CopyState.refuseClients(restore));
      assertChangesAreRefused(primary, "LOADING");
    }
  }

  /** The node learns of a restore later than its regions do. */
  @ParameterizedTest
  @ValueSource(strings = {"FT.SEARCH documents *", "FT.SEARCH unknown *", "FT._LIST", "TS.QUERYINDEX a=b"})
  void aQueryIsRefusedFromTheFirstMomentOfARestore(String query) throws IOException {
    bank.transferAt(primary);
    bank.read(primary);
    ask(primary, query);
    try (ClusterLink restore = new ClusterLink(CopyState.restoring(tool.to(primary)))) {
      assertEquals(Optional.empty(), CopyState.refuseClients(restore));
      assertRefused("LOADING", ask(primary, query));
      restore.call("FT.SEARCH", "documents", "*");
    }
  }

  private void assertChangesAreRefused(Site site, String code) throws IOException {
    for (String change : List.of("FT.CREATE other SCHEMA t TAG", "FT.ALTER documents SCHEMA ADD t TAG",
        "FT.ALIASADD a documents", "FT.DROPINDEX documents")) {
      String script = "EVAL return(redis.call('" + change.replace(" ", "','") + "')) 0";
      for (RespReply reply : List.of(ask(site, change), ask(site, script), ask(site, "BEGIN", change)))
        assertRefused(code, reply);
      assertRefused("EXECABORT", ask(site, "MULTI", change, "EXEC"));
    }
    assertRefused(code, ask(site, "FT.DROPINDEX documents DD"));
  }

  private static void assertRefused(String code, RespReply reply) {
    assertTrue(reply instanceof RespReply.Failure(String text) && text.startsWith(code), reply.toString());
  }
}
