package io.vertikv.txn.fanout;

import static io.vertikv.txn.fanout.FanOutTest.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.RangeDigest;
import io.vertikv.txn.route.RouteTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StoreSurveyTest {
  private static final long ANSWER_MILLIS = 100;
  private static final KeyRange LEFT = range(10, 30);
  private static final KeyRange RIGHT = range(30, 40);
  private static final List<KeyRange> SECTIONS = List.of(LEFT, RIGHT);

  private record Led(List<KeyRange> regions) implements StoreSurvey.Answer {
    @Override
    public long digest(int section) {
      return regions.stream().filter(region -> SECTIONS.get(section).contains(region.start()))
          .mapToLong(RangeDigest::of).sum();
    }
  }

  private record Question(long store, boolean isExact) implements StoreSurvey.Query<Led> {
    @Override
    public List<KeyRange> sections() { return SECTIONS; }

    @Override
    public byte[] encode() { return new byte[]{(byte) store}; }

    @Override
    public Led decodeAnswer(byte[] payload) { return new Led(KeyRange.readList(new ByteReader(payload))); }
  }

  private record Ended(Set<Long> answered, List<KeyRange> unproven) {}

  private final RouteTime time = new RouteTime();
  private final Map<Long, Transport.ReplyTarget> replies = new TreeMap<>();
  private final List<Ended> ended = new ArrayList<>();
  private final Transport transport = new Transport() {
    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError("a Raft message was sent"); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      assertEquals(store, payload[0]);
      replies.put(store, reply);
    }

    @Override
    public void flush() { flushes++; }
  };
  private Consumer<Led> ownStore;
  private int flushes;

  private void ask(boolean isExact) {
    StoreSurvey<Question, Led> survey = new StoreSurvey<>(time.loop(), transport, 1, (_, then) -> ownStore = then);
    survey.ask(Set.of(1L, 2L, 3L), store -> new Question(store, isExact), ANSWER_MILLIS,
        (answers, proof) -> ended.add(new Ended(answers.keySet(), proof.unproven())));
  }

  private void answer(long store, KeyRange... regions) {
    if (store == 1) {
      ownStore.accept(new Led(List.of(regions)));
      return;
    }
    ByteWriter out = new ByteWriter();
    KeyRange.writeList(List.of(regions), out);
    replies.get(store).answered(out.toByteArray());
  }

  @Test
  void eachOtherStoreGetsItsOwnQueryInOneFlush() {
    ask(true);
    assertEquals(Set.of(2L, 3L), replies.keySet());
    assertEquals(1, flushes);
  }

  @Test
  void aRoundEndsOnceAndAsSoonAsAllSectionsAreProven() {
    ask(true);
    answer(1, range(10, 20), RIGHT);
    assertEquals(List.of(), ended);
    answer(3, range(20, 30));
    List<Ended> proven = List.of(new Ended(Set.of(1L, 3L), List.of()));
    assertEquals(proven, ended);
    answer(2, LEFT);
    time.pass(2 * ANSWER_MILLIS);
    assertEquals(proven, ended);
  }

  @Test
  void aRegionThatIsCountedTwiceSpoilsOnlyItsSection() {
    ask(true);
    answer(1, range(10, 20), range(20, 30));
    answer(2, range(20, 30));
    answer(3, RIGHT);
    assertEquals(List.of(new Ended(Set.of(1L, 2L, 3L), List.of(LEFT))), ended);
  }

  @Test
  void aFailureAndAnUndecodableAnswerAreNoAnswersAndAreNotWaitedFor() {
    ask(true);
    answer(1, LEFT);
    replies.get(2L).failed(Transport.RequestFailure.LOST);
    replies.get(3L).answered(new byte[0]);
    assertEquals(List.of(new Ended(Set.of(1L), List.of(RIGHT))), ended);
  }

  @Test
  void aSilentOwnStoreIsGivenUpWhenTheTimeIsOver() {
    ask(true);
    answer(2, RIGHT);
    answer(3);
    time.pass(ANSWER_MILLIS - 1);
    assertEquals(List.of(), ended);
    time.pass(1);
    assertEquals(List.of(new Ended(Set.of(2L, 3L), List.of(LEFT))), ended);
  }

  @Test
  void aQueryThatIsNotExactWaitsForAllStores() {
    ask(false);
    answer(1, LEFT, RIGHT);
    answer(2);
    assertEquals(List.of(), ended);
    answer(3);
    assertEquals(List.of(new Ended(Set.of(1L, 2L, 3L), List.of())), ended);
  }

  @Test
  void nothingIsProvenOfAKeyOutsideTheSections() { assertFalse(new StoreSurvey.Proof(List.of()).isProven(-1)); }
}
