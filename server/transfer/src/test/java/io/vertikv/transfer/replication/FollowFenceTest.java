package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.transfer.copy.CannedCluster;
import io.vertikv.transfer.copy.ClusterLink;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fence and the notice of a load, while other nodes write the same checkpoints. */
class FollowFenceTest {
  private static final String STREAM = MasterShard.OF_ALL_KEYS;
  private static final String NOTICE = FollowLoad.Notice.name(STREAM);
  private static final String SWITCHED = "1 SWITCHED 1 ours 0 down - - []";

  private final CannedCluster cluster = new CannedCluster("cccccccc");
  private final ClusterLink link = cluster.server.link();

  private static String followedBy(String order) { return "1 FOLLOWING 1 " + order + " 5 up - - []"; }

  /** Each try to move the checkpoint from this text finds that another node has just moved it. */
  private void overtake(String name, String from, String to) {
    cluster.server.answering("REPLAY " + name + " " + from + " ", _ -> {
      cluster.store(name, to);
      return "-CHECKPOINT it has moved";
    });
  }

  @ParameterizedTest
  @CsvSource({"other, ours", "ours, ''"})
  void aStreamIsListedOnceThoughAnotherNodeTakesTheFreeEntry(String taken, String next) throws IOException {
    overtake("followed-stream-0", "", taken);
    FollowFence.list(List.of("ours"), link);
    assertEquals(next, cluster.checkpoint("followed-stream-1"));
  }

  @Test
  void aSwitchRemovesACheckpointThatTheFormerFollowerMovesMeanwhile() throws IOException {
    cluster.store(FollowRecord.NAME, SWITCHED);
    cluster.store(STREAM, "100");
    overtake(STREAM, "100", "200");
    FollowFence.afterSwitch(link);
    assertEquals("", cluster.checkpoint(STREAM));
  }

  @Test
  void aLateSwitchLeavesTheCheckpointAndTheLoadOfALaterOrderAlone() throws IOException {
    cluster.store(FollowRecord.NAME, followedBy("later"));
    cluster.store(STREAM, "100");
    cluster.store(NOTICE, "later load 11250");
    FollowFence.afterSwitch(link);
    assertEquals(List.of("100", "later load 11250"), List.of(cluster.checkpoint(STREAM), cluster.checkpoint(NOTICE)));
    assertEquals(0, link.runtime().nanoTime());
  }

  @Test
  void aClaimRemovesTheCheckpointsOfOtherStreamsOnlyWhileItIsOnRecord() throws IOException {
    FollowFence.list(List.of("kept"), link);
    cluster.store("kept", "1");
    cluster.store(STREAM, "100");
    for (String record : List.of(followedBy("later"), SWITCHED, followedBy("ours"))) {
      assertEquals("100", cluster.checkpoint(STREAM));
      cluster.store(FollowRecord.NAME, record);
      FollowFence.afterClaim(link, "ours", List.of("kept"));
    }
    assertEquals(List.of("1", ""), List.of(cluster.checkpoint("kept"), cluster.checkpoint(STREAM)));
  }

  @Test
  void aNoticeOfAnotherFormatIsNotTakenForNone() {
    cluster.store(FollowRecord.NAME, SWITCHED);
    cluster.store(NOTICE, "order load 11250 more");
    assertFails("cannot be read: order load 11250 more", () -> FollowFence.afterSwitch(link));
  }

  @Test
  void aLoadIsConfirmedOnlyWhenItsNoticeIsStored() throws IOException {
    FollowClaim claim = new FollowClaim(1, "s", FollowRecord.NONE);
    claim.renew(link, true, FollowRecord.UNKNOWN, null);
    overtake(NOTICE, "", "former load 11250");
    try (FollowLoad load = new FollowLoad(cluster.server, claim, new MasterShard(null, null))) {
      load.confirm(11_250);
      assertEquals(claim.token(), FollowLoad.Notice.parse(cluster.checkpoint(NOTICE)).order());
    }
    assertEquals("", cluster.checkpoint(NOTICE));
  }
}
