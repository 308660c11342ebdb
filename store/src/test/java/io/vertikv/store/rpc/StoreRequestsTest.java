package io.vertikv.store.rpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loggers;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.store.snapshot.VirtualLoop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreRequestsTest {
  private static final long ANSWER_NANOS = 3_000_000;
  private static final byte[] REQUEST = {(byte) RequestKind.ROOM.code(), 5};

  private record Sent(long deadlineNanos, Transport.ReplyTarget reply) {}

  private final VirtualLoop loop = new VirtualLoop();
  private final List<Sent> sent = new ArrayList<>();
  private final List<String> calls = new ArrayList<>();
  private final List<Object> outcomes = new ArrayList<>();
  private final Transport transport = new Transport() {
    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError("a Raft message was sent"); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      assertArrayEquals(REQUEST, payload);
      calls.add("request to " + store);
      sent.add(new Sent(deadlineNanos, reply));
    }

    @Override
    public void flush() { calls.add("flush"); }
  };
  private final StoreRequests requests = StoreRequests.within(ANSWER_NANOS, loop, transport);

  private static int decode(byte[] answer) {
    if (answer.length != 1) throw new MalformedBytes(answer.length + " bytes");
    return answer[0];
  }

  private Transport.ReplyTarget ask() {
    requests.ask(2, REQUEST, StoreRequestsTest::decode).start(outcomes::add, outcomes::add);
    return sent.getLast().reply();
  }

  private List<Long> deadlines() { return sent.stream().map(Sent::deadlineNanos).toList(); }

  @Test
  void aRequestIsFlushedAndItsAnswerIsDecoded() {
    Transport.ReplyTarget reply = ask();
    assertEquals(List.of("request to 2", "flush"), calls);
    assertEquals(List.of(), outcomes);
    reply.answered(new byte[]{7});
    assertEquals(List.of(7), outcomes);
  }

  @Test
  void aQueuedRequestIsNotFlushed() {
    requests.queue(2, REQUEST, StoreRequestsTest::decode).start(outcomes::add, outcomes::add);
    sent.getFirst().reply().answered(new byte[]{7});
    assertEquals(List.of("request to 2"), calls);
    assertEquals(List.of(7), outcomes);
  }

  @Test
  void eachStartSendsTheRequestWithANewDeadline() {
    LoopPromise<Integer, NoAnswer> promise = requests.ask(2, REQUEST, StoreRequestsTest::decode);
    assertEquals(List.of(), calls);
    List<Long> expected = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      loop.runForMillis(10);
      expected.add(loop.nanoTime() + ANSWER_NANOS);
      promise.start(outcomes::add, outcomes::add);
    }
    assertEquals(expected, deadlines());
  }

  @Test
  void aSharedDeadlineDoesNotMove() {
    LoopPromise<byte[], NoAnswer> promise = StoreRequests.until(77, transport).ask(2, REQUEST, StoreRequests.AS_BYTES);
    promise.start(outcomes::add, outcomes::add);
    loop.runForMillis(10);
    promise.start(outcomes::add, outcomes::add);
    assertEquals(List.of(77L, 77L), deadlines());
  }

  @Test
  void eachFailureOfTheTransportKeepsItsKind() {
    for (Transport.RequestFailure failure : Transport.RequestFailure.values()) ask().failed(failure);
    assertEquals(List.of(Transport.RequestFailure.values()), outcomes);
  }

  @Test
  void anUndecodableAnswerIsAFailureAndIsLoggedOnce() {
    Logger logger = (Logger) Loggers.factory().getLogger(StoreRequests.class.getName());
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    try {
      ask().answered(new byte[3]);
    } finally {
      logger.detachAppender(lines);
    }
    assertEquals(List.of(new NoAnswer.Undecodable("3 bytes")), outcomes);
    assertEquals(List.of("the answer of store 2 to a request of kind ROOM cannot be decoded: 3 bytes"),
        lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList());
  }

  @Test
  void anExceptionOfTheHandlerIsNotTakenForAnUndecodableAnswer() {
    requests.ask(2, REQUEST, StoreRequestsTest::decode).start(_ -> {
      throw new MalformedBytes("a stored record");
    }, outcomes::add);
    assertThrows(MalformedBytes.class, () -> sent.getFirst().reply().answered(new byte[]{7}));
    assertEquals(List.of(), outcomes);
  }

  @Test
  void aDefectOfTheDecoderPassesToTheLoop() {
    requests.ask(2, REQUEST, answer -> answer[1]).start(outcomes::add, outcomes::add);
    assertThrows(IndexOutOfBoundsException.class, () -> sent.getFirst().reply().answered(new byte[]{7}));
    assertEquals(List.of(), outcomes);
  }

  @Test
  void allStoresShareOneFlushAndEachOutcomeComesWithoutTheOthers() {
    requests.askAll(List.of(4L, 2L, 3L), REQUEST, StoreRequestsTest::decode,
        (store, answer) -> outcomes.add(List.of(store, answer)),
        (store, failure) -> outcomes.add(List.of(store, failure)));
    assertEquals(List.of("request to 4", "request to 2", "request to 3", "flush"), calls);
    sent.get(2).reply().answered(new byte[]{7});
    assertEquals(List.of(List.of(3L, 7)), outcomes);
    sent.get(0).reply().failed(Transport.RequestFailure.LOST);
    sent.get(1).reply().answered(new byte[0]);
    assertEquals(List.of(List.of(3L, 7), List.of(4L, Transport.RequestFailure.LOST),
        List.of(2L, new NoAnswer.Undecodable("0 bytes"))), outcomes);
  }
}
