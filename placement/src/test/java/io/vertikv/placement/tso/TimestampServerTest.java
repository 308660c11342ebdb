package io.vertikv.placement.tso;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.placement.TestLoop;
import io.vertikv.placement.TestTransport;
import io.vertikv.placement.tso.TimestampWire.Answer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader whose lease has run out, and whose server has a loop of its own. */
class TimestampServerTest {
  private final ScriptedGroup group = new ScriptedGroup(3);
  private final ScriptedGroup.Store leader = group.serve(1);
  private final TestLoop loop = new TestLoop();
  private final TimestampServer server = new TimestampServer(loop, new TestTransport(), leader.oracle);
  private final List<Answer> answers = new ArrayList<>();

  @BeforeEach
  void endLease() {
    group.nowMillis += ScriptedGroup.LEASE_MILLIS;
  }

  private void ask() {
    server.asked(2, TimestampWire.request(1), answer -> answers.add(TimestampWire.answer(answer)));
    leader.loop.turn();
  }

  @Test
  void heldRequestsGetTimestampsWhenTheLeaseIsBack() {
    ask();
    ask();
    assertEquals(List.of(), answers);
    leader.renew();
    leader.oracle.tick();
    loop.pass(0);
    assertEquals(2, answers.stream().filter(Answer.Given.class::isInstance).count());
    assertEquals(0, loop.timers());
  }

  @Test
  void aRequestWaitsAgainIfTheLeaseEndsBeforeTheServerRuns() {
    ask();
    leader.renew();
    leader.oracle.tick();
    endLease();
    loop.pass(0);
    leader.loop.turn();
    assertEquals(List.of(), answers);
    leader.renew();
    leader.oracle.tick();
    loop.pass(0);
    assertInstanceOf(Answer.Given.class, answers.getFirst());
  }

  @Test
  void aHeldRequestIsSentElsewhereWhenTheLeaderStepsDown() {
    ask();
    leader.stepDown();
    leader.loop.turn();
    loop.pass(0);
    assertEquals(List.of(new Answer.Elsewhere(0)), answers);
  }

  @Test
  void theTimeAndTheNumberOfHeldRequestsAreLimited() {
    for (int i = 0; i <= TimestampServer.HELD_MAX; i++) ask();
    assertEquals(List.of(new Answer.NotNow()), answers);
    loop.pass(TimestampServer.HOLD_MILLIS_MAX);
    assertEquals(TimestampServer.HELD_MAX + 1, answers.stream().filter(Answer.NotNow.class::isInstance).count());
  }
}
