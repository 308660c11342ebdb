package io.vertikv.placement.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.placement.TestLoop;
import io.vertikv.placement.TestTransport;
import io.vertikv.placement.ids.IdClient;
import io.vertikv.placement.ids.IdOutcome;
import io.vertikv.placement.ids.IdServer;
import io.vertikv.placement.ids.RequestKey;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store without a replica of the placement group, among 99 others, of which only those in {@link #answers} know a leader. */
class PlacementClientTest {
  private static final int OTHERS = 99;
  private static final long PATIENCE_MILLIS = 3_000;

  private final TestLoop loop = new TestLoop();
  private final Map<Long, PlacementAnswer> answers = new HashMap<>();
  private final Map<Long, Transport.RequestFailure> failures = new HashMap<>();
  private final List<Long> asked = new ArrayList<>();
  private final List<PlacementAnswer> heard = new ArrayList<>();
  private final Queue<Runnable> wire = new ArrayDeque<>();
  private long turns;
  private final LeaderSighting sighting = new LeaderSighting();
  private final PlacementClient client = new PlacementClient(loop, new Stores(),
      new PlacementClient.LeaderHints(OTHERS + 1, () -> 0, () -> 1 + turns++ % OTHERS, sighting), null);

  @Test
  void oneRequestFindsTheLeaderAndTheNextGoesThereAtOnce() {
    failures.put(2L, Transport.RequestFailure.NOT_SENT);
    answers.put(70L, new PlacementAnswer.Elsewhere(90));
    answers.put(90L, new PlacementAnswer.Text("found"));
    ask();
    deliver();
    assertEquals(71, asked.size());
    ask();
    deliver();
    assertEquals(72, asked.size());
    assertEquals(List.of(new PlacementAnswer.Text("found"), new PlacementAnswer.Text("found")), heard);
  }

  @Test
  void withoutALeaderOneRequestAtATimeAsksEachStoreOnce() {
    ask();
    ask();
    ask();
    deliver();
    assertEquals(3, heard.size());
    heard.forEach(answer -> assertInstanceOf(PlacementAnswer.NotNow.class, answer));
    assertEquals(OTHERS, asked.size());
    ask();
    deliver();
    assertEquals(2 * OTHERS, asked.size());
  }

  @Test
  void aRequestThatMayHaveHadAnEffectGoesNoFurther() {
    failures.put(2L, Transport.RequestFailure.LOST);
    answers.put(4L, new PlacementAnswer.NotNow("the leader has changed meanwhile"));
    ask();
    deliver();
    assertEquals(List.of(1L, 2L), asked);
    ask();
    deliver();
    assertEquals(List.of(1L, 2L, 3L, 4L), asked);
    assertEquals(2, heard.size());
  }

  @Test
  void aSearchEndsAtItsDeadline() {
    ask();
    loop.pass(PATIENCE_MILLIS);
    deliver();
    assertEquals(List.of(1L), asked);
    assertEquals(1, heard.size());
  }

  @ParameterizedTest
  @ValueSource(longs = {4, OTHERS})
  void idsComeFromTheLeaderThatThisClientHasFoundWithOneRequestEach(long leader) {
    find(leader);
    TestTransport ids = new TestTransport();
    IdClient idClient = new IdClient(loop, ids, (_, done) -> done.accept(new IdOutcome.NotLeader(0)),
        sighting.guesses(OTHERS + 1, TestTransport.inTurn(1, 2, 3)));
    List<IdOutcome> got = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      idClient.allocate(new RequestKey(1, 1_000 + i), loop.nanoTime() + PATIENCE_MILLIS * 1_000_000, got::add);
      loop.turn();
      TestTransport.Asked request = ids.take();
      assertEquals(leader, request.store());
      request.answer(new IdServer((key, done) -> done.accept(new IdOutcome.Allocated(key.low())), ids));
    }
    assertEquals(LongStream.of(1_001, 1_002, 1_003).mapToObj(IdOutcome.Allocated::new).toList(), got);
  }

  @Test
  void aSightingIsGuessedOnceAndNeverByTheStoreItself() {
    LongSupplier guesses = sighting.guesses(OTHERS + 1, TestTransport.inTurn(1, 2, 3));
    assertEquals(1, guesses.getAsLong());
    find(70);
    assertEquals(List.of(70L, 2L, 3L), LongStream.generate(guesses).limit(3).boxed().toList());
    find(70);
    assertEquals(70, guesses.getAsLong());
    assertEquals(1, sighting.guesses(70, () -> 1).getAsLong());
  }

  private void find(long leader) {
    answers.put(leader, new PlacementAnswer.Text("found"));
    ask();
    deliver();
  }

  private void ask() { client.ask(new PlacementRequest.Question("where"), PATIENCE_MILLIS, heard::add); }

  private void deliver() {
    while (!wire.isEmpty()) wire.remove().run();
  }

  private final class Stores implements Transport {
    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      asked.add(store);
      wire.add(() -> {
        if (failures.containsKey(store)) reply.failed(failures.get(store));
        else reply.answered(PlacementWire.encode(answers.getOrDefault(store, new PlacementAnswer.Elsewhere(0))));
      });
    }

    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError("no Raft here"); }

    @Override
    public void flush() {}
  }

  @Test
  void aRequestFollowsOnlyOneRedirectionAndNoneToTheSameStore() {
    answers.put(1L, new PlacementAnswer.Elsewhere(1));
    answers.put(2L, new PlacementAnswer.Elsewhere(70));
    answers.put(70L, new PlacementAnswer.Elsewhere(2));
    ask();
    deliver();
    assertEquals(List.of(1L, 2L, 70L), asked);
    assertEquals(List.of(new PlacementAnswer.NotNow("no placement leader is known")), heard);
  }

  @Test
  void anAnswerThatCannotBeReadIsARefusalAndTheRequestIsNotRepeated() {
    TestTransport garbled = new TestTransport();
    new PlacementClient(loop, garbled, new PlacementClient.LeaderHints(1, () -> 2, () -> 3, sighting), null)
        .ask(new PlacementRequest.Question("where"), PATIENCE_MILLIS, heard::add);
    garbled.take().reply().answered(new byte[]{99});
    assertInstanceOf(PlacementAnswer.Refused.class, heard.getFirst());
    assertEquals(0, garbled.underWay());
  }

  @Test
  void aStoreThatKnowsNoOtherAsksItself() {
    HostedCluster.Node alone = new HostedCluster(1).node(1);
    new PlacementClient(loop, new Stores(), new PlacementClient.LeaderHints(1, () -> 0, () -> 0, sighting),
        alone.handler).ask(new PlacementRequest.Question("where"), PATIENCE_MILLIS, heard::add);
    assertEquals(List.of(new PlacementAnswer.Text("where from store 1")), heard);
    assertEquals(List.of(), asked);
  }
}
