package io.vertikv.placement.tso;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.TestLoop;
import io.vertikv.placement.TestTransport;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.TimestampLink;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A loop of regions on store 1, with that store's timestamp loop. Its home loop runs only when a test says so. */
class RelayedTimestampsTest {
  private final ScriptedGroup group = new ScriptedGroup(3);
  private final ScriptedGroup.Store here = group.store(1);
  private final TestLoop regions = new TestLoop();
  private final TestLoop timestampLoop = new TestLoop();
  private final TestTransport ownWire = new TestTransport();
  private final TestTransport homeWire = new TestTransport();
  private final TimestampClient client = new TimestampClient(timestampLoop,
      new OracleTransport(new Link(), here.loop, homeWire),
      here.oracle, () -> 0);
  private final RelayedTimestamps source = new RelayedTimestamps(regions, timestampLoop, client, here.oracle::next);
  private final List<Long> got = new ArrayList<>();
  private final Runnable task = this::take;
  private boolean needs;

  private void need() {
    needs = true;
    take();
    turn();
  }

  private void take() {
    if (!needs) return;
    long ts = source.next();
    needs = ts == 0;
    if (needs) source.whenAvailable(task);
    else got.add(ts);
  }

  private void turn() {
    regions.turn();
    timestampLoop.turn();
    regions.turn();
  }

  private void answer(TestTransport wire, int store) {
    wire.take().answer(group.store(store).timestampServer());
    turn();
  }

  private void fetchThroughHome(int store) {
    need();
    here.loop.turn();
    answer(homeWire, store);
  }

  @Test
  void whereTheOracleLeadsNoOtherLoopIsNeeded() {
    group.serve(1);
    assertTrue(source.next() > 0);
  }

  @Test
  void onlyTheFirstRequestToALeaderPassesTheHomeLoop() {
    group.serve(2);
    fetchThroughHome(2);
    for (int i = 0; i < 3; i++) {
      need();
      answer(ownWire, 2);
    }
    assertEquals(4, got.size());

    group.store(2).stepDown();
    group.serve(3);
    fetchThroughHome(3);
    need();
    answer(ownWire, 3);
    assertEquals(6, got.size());
  }

  @Test
  void aPlainCallVoidsTheTimestampThatIsOnItsWay() {
    group.serve(2);
    fetchThroughHome(2);
    need();
    ownWire.take().answer(group.store(2).timestampServer());
    group.store(2).stepDown();
    group.serve(1);
    take();
    here.stepDown();
    group.serve(2);
    need();
    assertEquals(2, got.size(), "the third need is younger than the fetched timestamp");
    answer(ownWire, 2);
    assertTrue(got.get(2) > got.get(1));
  }

  @Test
  void aNeedThatAPlainCallServesBeforeItIsSentAsksNobody() {
    group.serve(2);
    needs = true;
    take();
    group.store(2).stepDown();
    group.serve(1);
    take();
    regions.turn();
    assertEquals(1, got.size());
    assertEquals(0, timestampLoop.tasks());
  }

  @Test
  void aTaskThatWaitsForTheLimitIsWokenAlsoIfTheLimitRoseWhileItCrossedOver() {
    group.serve(1);
    here.loop.wall += 2 * TimestampOracle.WINDOW_MILLIS;
    need();
    group.commit();
    here.apply(group.committed.size());
    assertEquals(List.of(), got);
    here.loop.turn();
    turn();
    assertEquals(1, got.size());
  }

  @Test
  void theLeaseOfALaterTermDoesNotCoverAnAllocation() {
    group.serve(1);
    here.beforeLease = () -> {
      here.beforeLease = () -> {};
      here.stepDown();
      group.serve(2).stepDown();
      group.serve(1);
    };
    assertEquals(0, source.next());
  }

  private final class Link implements TimestampLink {
    private long target;

    @Override
    public Loop loop() { return timestampLoop; }

    @Override
    public Transport transport() { return ownWire; }

    @Override
    public void connectTo(long store) { target = store; }

    @Override
    public boolean reaches(long store) { return store == target; }

    @Override
    public void answerWith(RequestDispatcher.RequestHandler handler) {
      throw new AssertionError("no store asks this store for timestamps");
    }
  }
}
