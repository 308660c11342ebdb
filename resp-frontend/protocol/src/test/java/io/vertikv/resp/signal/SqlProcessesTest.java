package io.vertikv.resp.signal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/** One store, whose loop runs tasks at once, and whose requests to two other stores are only noted. */
class SqlProcessesTest {
  private final Deque<Runnable> timers = new ArrayDeque<>();
  private final List<byte[]> requests = new ArrayList<>();
  private final List<Transport.ReplyTarget> replies = new ArrayList<>();
  private final Deque<LongConsumer> wantedIds = new ArrayDeque<>();
  private boolean othersUnderstand = true;
  private final SqlProcesses processes = new SqlProcesses(new SqlProcesses.Ports(new DirectLoop(), new NotedRequests(),
      () -> List.of(2L, 3L), () -> othersUnderstand, wantedIds::add));

  @Test
  void aFloodCostsOneBoundedRequestPerStoreAndRoundAndAShortBatchPassesIt() {
    int[] over = {0};
    List<CancelKey> wrong = Collections.nCopies(SqlProcesses.KEYS_MAX, new CancelKey(1, 1));
    for (int i = 0; i < 10_000; i++) processes.cancel(wrong, () -> over[0]++);
    assertEquals(2, requests.size());
    assertEquals(10_000 - 1 - CancelRounds.WAITING_MAX, over[0]);
    processes.cancel(List.of(new CancelKey(7, 8)), () -> {});
    timers.remove().run();
    assertEquals(4, requests.size());
    List<CancelKey> round = ((SignalWire.Keys) SignalWire.request(requests.getLast())).keys();
    assertEquals(new CancelKey(7, 8), round.getFirst());
    assertTrue(round.size() <= CancelRounds.ROUND_KEYS_MAX);
  }

  @Test
  void aSilentOrOlderStoreIsNotTakenForAnAbsentSession() {
    List<UserSignal.Outcome> outcomes = new ArrayList<>();
    UserSignal signal = new UserSignal(UserSignal.Verb.TERMINATE, 258, "ada", true);
    processes.signal(signal, outcomes::add);
    replies.get(0).failed(Transport.RequestFailure.DEADLINE);
    replies.get(1).answered(SignalWire.answer(UserSignal.Outcome.ABSENT));
    othersUnderstand = false;
    processes.signal(signal, outcomes::add);
    processes.cancel(List.of(new CancelKey(1, 2)), () -> {});
    assertEquals(List.of(UserSignal.Outcome.UNANSWERED, UserSignal.Outcome.UNSUPPORTED), outcomes);
    assertEquals(2, requests.size());
  }

  @Test
  void anUndecodableAnswerCountsAsNone() {
    List<UserSignal.Outcome> outcomes = new ArrayList<>();
    processes.signal(new UserSignal(UserSignal.Verb.TERMINATE, 258, "ada", true), outcomes::add);
    replies.get(0).answered(new byte[0]);
    replies.get(1).answered(SignalWire.answer(UserSignal.Outcome.ABSENT));
    assertEquals(List.of(UserSignal.Outcome.UNANSWERED), outcomes);
  }

  @Test
  void theBytesArePinned() {
    Map.<String, SignalWire.Request>of("55010202000001020361646101",
        new SignalWire.Signal(new UserSignal(UserSignal.Verb.TERMINATE, 258, "ada", true)),
        "5501010100000001ffffffff", new SignalWire.Keys(List.of(new CancelKey(1, -1)))).forEach((hex, request) -> {
          assertEquals(hex, HexFormat.of().formatHex(SignalWire.encode(request)));
          assertEquals(request, SignalWire.request(HexFormat.of().parseHex(hex)));
        });
    assertEquals("[PROBE, CANCEL, TERMINATE]", Arrays.toString(UserSignal.Verb.values()));
    assertEquals("[ABSENT, UNANSWERED, UNSUPPORTED, OF_OTHER_USER, OF_ADMINISTRATOR, DONE]",
        Arrays.toString(UserSignal.Outcome.values()));
    assertEquals("0105", HexFormat.of().formatHex(SignalWire.answer(UserSignal.Outcome.DONE)));
  }

  @Test
  void idsComeInBlocksAndTheNextBlockIsFetchedEarly() {
    List<Integer> ids = new ArrayList<>();
    processes.newId(ids::add);
    wantedIds.remove().accept(0);
    assertEquals(0, ids.removeFirst());
    processes.newId(ids::add);
    wantedIds.remove().accept(101);
    for (int i = 1; i < ProcessIds.BLOCK_IDS; i++) processes.newId(ids::add);
    wantedIds.remove().accept(Long.MAX_VALUE);
    processes.newId(ids::add);
    assertEquals(ProcessIds.BLOCK_IDS + 1, ids.stream().filter(id -> id > 1_000_000).distinct().count());
    assertTrue(wantedIds.isEmpty());
  }

  private final class DirectLoop implements Loop {
    @Override
    public void execute(Runnable task) { task.run(); }

    @Override
    public Cancellable schedule(long delayMillis, Runnable task) {
      timers.add(task);
      return () -> timers.remove(task);
    }

    @Override
    public long nanoTime() { return 0; }

    @Override
    public long wallMillis() { return 0; }

    @Override
    public boolean inLoop() { return true; }
  }

  private final class NotedRequests implements Transport {
    @Override
    public void send(long store, GroupMessage message) { throw new UnsupportedOperationException(); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      requests.add(payload);
      replies.add(reply);
    }

    @Override
    public void flush() {}
  }
}
