package io.vertikv.proof.sim.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.host.StoreStanding;
import io.vertikv.proof.sim.QuietCluster;
import io.vertikv.proof.sim.invariant.StoreLives;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MembersTest {
  @AutoClose
  private final QuietCluster quiet = new QuietCluster(1);
  private final SimCluster cluster = quiet.cluster();

  @Test
  void aStoreThatWasReplacedBeforeItRegisteredIsRefusedAndNoMember() {
    cluster.addStore(new SplittableRandom(1));
    SimNode replaced = cluster.node(4);
    assertEquals(List.of(1L, 2L, 3L, 4L), ids(Members.notRemoved(cluster)));
    cluster.lose(replaced);
    cluster.returnEmpty(replaced);
    quiet.runUntil(() -> StoreLives.isReady(cluster.node(5)));

    replaced.lost(false);
    cluster.restart(replaced);
    quiet.runUntil(() -> replaced.store().placement().standing() instanceof StoreStanding.Waiting waiting
        && waiting.reason().contains("runs under the name store-4"));

    assertEquals(List.of(1L, 2L, 3L, 5L), ids(Members.notRemoved(cluster)));
    assertEquals(List.of(1L, 2L, 3L, 5L), ids(Members.staying(cluster)));
  }

  @Test
  void aSuccessorIsRefusedAndNoMemberWhileItsPredecessorRuns() {
    SimNode holder = cluster.node(3);
    cluster.lose(holder);
    cluster.returnEmpty(holder);
    holder.lost(false);
    cluster.restart(holder);
    quiet.runUntil(() -> cluster.node(4).store().placement().standing() instanceof StoreStanding.Waiting waiting
        && waiting.reason().contains("runs under the name store-3"));

    assertEquals(List.of(1L, 2L, 3L), ids(Members.notRemoved(cluster)));
    assertEquals(List.of(1L, 2L, 3L), ids(Members.staying(cluster)));
  }

  private static List<Long> ids(List<SimNode> nodes) { return nodes.stream().map(SimNode::id).toList(); }
}
