package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.member.CreatePeer;
import io.vertikv.store.group.member.CreatePeerAnswer;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.DividedRegion;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmptyReplicasTest {
  private static final byte[] END = new byte[0];

  @TempDir
  Path folder;

  /** Found by the simulator, seed 1315959404: the range that was erased for it was another replica's. */
  @Test
  void aReplicaThatWasOpenedMeanwhileAndIsAboutToGiveUpTheRangeKeepsItUntilThen() throws IOException {
    DividedRegion regions = new DividedRegion(folder);
    TestReplica store = regions.replicas.others(regions.leader).getFirst();
    List<Runnable> workers = new ArrayList<>();
    store.holdWorkers(workers);
    regions.split("m");
    regions.replicas.loop.elapse(100);
    assertNull(store.executor(DividedRegion.CHILD), "a worker is to open it");
    CreatePeerAnswer[] answer = new CreatePeerAnswer[1];
    new EmptyReplicas(store.host, store, Tombstones.read(store.engine), regions.replicas.loop).create(
        new CreatePeer(50, 51, new RegionRecord(new KeyRange(bytes("x"), END), new RegionEpoch(3, 1))),
        said -> answer[0] = said);
    workers.removeFirst().run();
    regions.replicas.loop.elapse(100);
    takeSnapshotOfAfterSplit(store);
    while (!workers.isEmpty()) {
      workers.removeFirst().run();
      regions.replicas.loop.elapse(100);
    }
    assertInstanceOf(CreatePeerAnswer.Refused.class, answer[0]);
  }

  @Test
  void anAnswerThatThrowsDelaysNoOtherRequest() throws IOException {
    DividedRegion regions = new DividedRegion(folder);
    EmptyReplicas replicas = new EmptyReplicas(regions.leader.host, regions.leader,
        Tombstones.read(regions.leader.engine), regions.replicas.loop);
    List<CreatePeerAnswer> answers = new ArrayList<>();
    // Only the engine has the region in their way, so all requests are refused by a pass.
    regions.leader.host.remove(TestReplicas.REGION);
    // The first request has a pass of its own, and the next two share one.
    replicas.create(new CreatePeer(50, 51, record("a", "b")), answers::add);
    replicas.create(new CreatePeer(60, 61, record("b", "c")), _ -> {
      throw new IllegalStateException("a defect");
    });
    replicas.create(new CreatePeer(70, 71, record("c", "d")), answers::add);
    assertThrows(IllegalStateException.class, () -> regions.replicas.loop.elapse(100));

    replicas.create(new CreatePeer(60, 61, record("b", "c")), answers::add);
    regions.replicas.loop.elapse(100);

    assertEquals(3, answers.size());
  }

  private static RegionRecord record(String start, String end) {
    return new RegionRecord(new KeyRange(bytes(start), bytes(end)), new RegionEpoch(3, 1));
  }

  /** In the engine; the replica has yet to clear away what it gives up. */
  private static void takeSnapshotOfAfterSplit(TestReplica store) {
    EngineBatch batch = new EngineBatch();
    new RegionRecord(new KeyRange(bytes("m"), bytes("x")), new RegionEpoch(3, 1)).put(DividedRegion.CHILD, batch);
    store.engine.write(batch);
  }
}
