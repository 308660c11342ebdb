package io.vertikv.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Store 1 asks for the check of a region whose route names the stores 2, 3 and 4. */
class CheckPageTest {
  private final Queue<Runnable> wire = new ArrayDeque<>();
  private int requests;

  @ParameterizedTest
  @CsvSource({"5, 3, 3", "100, 3, 3", "100, 50, 102"})
  void onlyTheReplicasAreAskedUnlessTheRouteIsOld(int stores, long leader, int expectedRequests) {
    Set<Long> all = LongStream.rangeClosed(1, stores).boxed().collect(Collectors.toSet());
    NodeQuestions questions = new NodeQuestions(new StillLoop(), ledAt(leader),
        new NodeQuestions.Peers(1, () -> all, _ -> true));
    questions.serve("check", (_, answer) -> answer.accept(new JsonObject()));
    List<String> results = new ArrayList<>();
    CheckPage.ask(questions, List.of(2L, 3L, 4L), new JsonObject(), said -> results.add(said.getString("result")));
    while (!wire.isEmpty()) wire.remove().run();
    assertEquals(List.of("equal"), results);
    assertEquals(expectedRequests, requests);
  }

  private Transport ledAt(long leader) {
    return new Transport() {
      @Override
      public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
        requests++;
        JsonObject answer = store == leader ? JsonObject.of("result", "equal") : new JsonObject();
        wire.add(() -> reply.answered(JsonObject.of("answer", answer).toBuffer().getBytes()));
      }

      @Override
      public void send(long store, GroupMessage message) { throw new AssertionError("no Raft here"); }

      @Override
      public void flush() {}
    };
  }
}
