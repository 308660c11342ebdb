package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.txn.coordinate.joint.JointCommits;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The coordinator that takes the writers of all loops of its node. */
class CollectingLoopTest extends BatchFixture {
  /** Returns the loop of the collector, which takes no task. */
  private SecondLoop collectElsewhere() {
    SecondLoop busy = new SecondLoop(loop);
    busy.busy = true;
    Coordinator other = regions.coordinatorOn(busy, units());
    regions.coordinator.claims().collector = new UnitClaims.Collector(other, loop.nanoTime() + 1_000_000_000);
    return busy;
  }

  @Test
  void aWriterThatNeedsABatchOfItsOwnStaysOnItsLoop() {
    SecondLoop collector = collectElsewhere();
    TestOperation shared = incrementAt("b", "y");
    TestOperation alone = start(operation(Mode.EXCLUSIVE, null, tx -> increment(tx, "a"), "a", "z"));

    assertEquals(1, result(alone));
    assertEquals(0, shared.runs);
    assertEquals(1, collector.waiting.size());
    collector.goOn();
    assertEquals(1, result(shared));
  }

  /** Two loops that each take the other for the collector would pass it back and forth. */
  @Test
  void aWriterThatHasComeFromAnotherLoopIsNotPassedOn() {
    collectElsewhere();
    TestOperation write = operation(Mode.WRITE, null, tx -> increment(tx, "a"), "a", "z");
    MemberPipeline pipeline = MemberPipeline.ofClient(loop);
    pipeline.members.add(new Member(write, _ -> write.completed(), pipeline, 1, regions.coordinator));
    pipeline.detours = 1;
    regions.coordinator.scheduler().submit(pipeline);

    assertEquals(1, result(write));
  }

  @ParameterizedTest
  @CsvSource({"32, true", "33, false"})
  void aSingleNodeCollectsOnlyWhileItsBatchesHaveFewKeys(int keysOfEach, boolean collects) {
    regions.coordinator.commitThrough(JointCommits.ofSingleNode(_ -> null));
    results(Stream.of("b", "c", "d", "e").map(name -> start(null, tx -> increment(tx, name + 0),
        IntStream.range(0, keysOfEach).mapToObj(i -> name + i).toArray(String[]::new))).toList());

    assertEquals(collects, regions.coordinator.claims().collector != null);
  }
}
