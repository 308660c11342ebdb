package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.standby.StandbyStatus;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A first copy reads its snapshot in pages, and connects again by itself. So the primary's folders can be put back between two pages. */
class FirstCopyDuringRollbackTest {
  /** Enough for several pages. */
  private static final List<String> KEYS = IntStream.range(0, 4_000).mapToObj(i -> "{k}" + i).toList();
  private static final int KEYS_PER_COMMAND = 100;

  private final SimRandom random = new SimRandom(1);
  private final SimScheduler time = new SimScheduler(random.of("ties"));
  private final SimThreads threads = new SimThreads(time, () -> {});
  private final CopyWorld world = new CopyWorld(random, time, threads, new SimTrace(time, false),
      new Swarm(random, Focus.NONE, Set.of(), Set.of(), true), Mutation.NONE);
  private final Histories histories = new Histories();
  private final Site primary = new Site(world, "primary", true, Set.of());
  private final Site second = new Site(world, "second", true, Set.of());
  private final CheckedStandby standby = new CheckedStandby(world, histories, new CopiedBank(world, histories), second,
      primary, false);
  private final SimProcess client = new SimProcess(world, 1);

  @AfterEach
  void close() {
    threads.close();
    world.close();
  }

  @Test
  void theCopyBeginsAgainInsteadOfMixingTwoHistories() throws IOException {
    // The standby's lease must be in the older folders too, or its loss would end the copy.
    standby.follow(false);
    standby.awaitCopy();
    setAll("kept");
    List<SimNode.Folder> older = primary.copyFolders();
    setAll("lost");
    long pagesBefore = pagesRead();
    standby.order(orders -> orders.follow(primary.addresses(), CheckedStandby.NO_LOGIN, false, true));
    assertTrue(world.eventually(() -> pagesRead() >= pagesBefore + 2));
    // The snapshot must not lie in the future of the older folders.
    primary.shiftClocks(60_000);
    primary.putBack(older);

    assertTrue(world.eventually(() -> state() == StandbyStatus.State.COPYING));
    assertTrue(world.eventually(() -> state() == StandbyStatus.State.FOLLOWING));
    assertEquals(Set.of("kept"), valuesAtStandby());
  }

  private StandbyStatus.State state() { return second.running().getFirst().status().state(); }

  private long pagesRead() {
    return primary.running().getFirst().store().front().statistics().byCommand().stream()
        .filter(each -> each.name().equalsIgnoreCase("snapshot|scan-kept")).mapToLong(each -> each.calls()).sum();
  }

  private void setAll(String value) throws IOException {
    try (ClusterLink link = new ClusterLink(client.to(primary))) {
      for (int from = 0; from < KEYS.size(); from += KEYS_PER_COMMAND)
        link.call("MSET", keysFrom(from).stream().flatMap(key -> List.of(key, value).stream()).toList());
    }
  }

  private Set<String> valuesAtStandby() throws IOException {
    Set<String> values = new TreeSet<>();
    try (ClusterLink link = new ClusterLink(client.to(second))) {
      for (int from = 0; from < KEYS.size(); from += KEYS_PER_COMMAND) {
        for (RespReply value : ReplyParts.items(link.call("MGET", keysFrom(from))))
          values.add(value instanceof RespReply.Nil ? "none" : ReplyParts.text(value));
      }
    }
    return values;
  }

  private static List<String> keysFrom(int from) { return KEYS.subList(from, from + KEYS_PER_COMMAND); }
}
