package io.vertikv.placement.tso;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.TestTransport;
import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.Transport.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampClientTest {
  private final ScriptedGroup group = new ScriptedGroup(3);
  private final ScriptedGroup.Store here = group.store(1);
  private final TestTransport wire = new TestTransport();
  private final TimestampClient client = new TimestampClient(here.loop, wire, here.oracle, () -> 0);

  /** A user with a need at a time, as a region's line of batches is. */
  private final class User implements Runnable {
    final List<Long> got = new ArrayList<>();

    void need() {
      long ts = client.next();
      if (ts == 0) client.whenAvailable(this);
      else got.add(ts);
    }

    @Override
    public void run() { need(); }
  }

  private TimestampServer at(int store) { return group.store(store).timestampServer(); }

  private User need() {
    User user = new User();
    user.need();
    endTurn();
    return user;
  }

  private void endTurn() { here.loop.pass(0); }

  @Test
  void aStoreHearsOfANewLeaseBeforeItUsesTheTimestampThatAnnouncedIt() {
    LeaseNotice notice = new LeaseNotice(5, 1);
    List<Object> heard = new ArrayList<>();
    here.oracle.leases().announceTo(heard::add);
    TimestampClient asking = new TimestampClient(here.loop, wire, here.oracle, () -> 2);
    TimestampRequest.of(asking, heard::add);
    take().reply().answered(TimestampWire.encode(new TimestampWire.Answer.Given(new TimestampRun(7, 1), notice)));
    assertEquals(List.of(notice, 7L), heard);
  }

  private TestTransport.Asked take() {
    endTurn();
    return wire.take();
  }

  private int underWay() {
    endTurn();
    return wire.underWay();
  }

  @Test
  void theNeedsOfOneTurnShareARequest() {
    group.serve(2);
    List<User> users = List.of(new User(), new User(), new User());
    users.forEach(User::need);
    take().answer(at(2));
    for (User user : users) assertEquals(1, user.got.size());
    assertEquals(0, underWay());
  }

  @Test
  void aHurriedNeedDoesNotWaitForTheRequestUnderWay() {
    group.serve(2);
    User first = need();
    TestTransport.Asked earlier = take();
    User second = need();
    assertEquals(0, underWay());
    client.hurry();
    TestTransport.Asked later = take();

    earlier.answer(at(2));
    assertEquals(1, first.got.size());
    assertEquals(List.of(), second.got);
    later.answer(at(2));
    assertEquals(1, second.got.size());
    assertEquals(0, underWay());
  }

  @Test
  void hurriedRequestsAreLimited() {
    group.serve(2);
    for (int i = 0; i < 2 * TimestampClient.UNANSWERED_MAX; i++) {
      need();
      client.hurry();
      endTurn();
    }
    assertEquals(TimestampClient.UNANSWERED_MAX, underWay());
  }

  @Test
  void whereTheOracleLeadsItIsAPlainCall() {
    group.serve(1);
    User user = need();
    assertEquals(1, user.got.size());
    assertEquals(0, underWay());
    assertEquals(1, here.oracle.given());
  }

  @Test
  void elsewhereTheLeaderIsAsked() {
    group.serve(2);
    User user = need();
    TestTransport.Asked asked = take();
    assertEquals(2, asked.store());
    asked.answer(at(2));
    assertEquals(1, user.got.size());
    assertEquals(0, client.next(), "nothing is kept");
    assertEquals(0, underWay());
  }

  @Test
  void aStoreWithoutAReplicaOfTheGroupAsksOthersUntilOneKnowsAndThenTheOneWhoGave() {
    TimestampClient spare = new TimestampClient(here.loop, wire, here.oracle, TestTransport.inTurn(2, 3));
    group.stores.forEach(store -> assertEquals(0, store.leaderStore()));
    List<Long> got = new ArrayList<>();
    Runnable user = () -> got.add(spare.next());
    spare.whenAvailable(user);
    TestTransport.Asked first = take();
    assertEquals(2, first.store());
    first.reply().failed(Transport.RequestFailure.NOT_SENT);
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    TestTransport.Asked second = take();
    assertEquals(3, second.store());
    second.reply().answered(TimestampWire.encode(new TimestampWire.Answer.Elsewhere(2)));
    TestTransport.Asked third = take();
    assertEquals(2, third.store());
    third.reply().answered(TimestampWire.encode(new TimestampWire.Answer.Given(new TimestampRun(7, 1))));
    assertEquals(List.of(7L), got);
    spare.whenAvailable(user);
    assertEquals(2, take().store());
  }

  @Test
  void oneRequestIsUnderWayAndALaterNeedWaitsForTheNext() {
    group.serve(2);
    User first = need();
    User second = need();
    User third = need();
    second.need();
    assertEquals(1, underWay());
    TestTransport.Asked asked = take();
    assertEquals(1, TimestampWire.count(asked.payload()));
    long between = group.store(2).oracle.next();
    asked.answer(at(2));
    assertEquals(1, first.got.size());
    assertEquals(0, second.got.size());
    TestTransport.Asked next = take();
    assertEquals(2, TimestampWire.count(next.payload()));
    next.answer(at(2));
    assertTrue(second.got.getFirst() > between && third.got.getFirst() > second.got.getFirst());
    assertEquals(1, second.got.size());
  }

  @Test
  void aTimestampThatWasAskedForBeforeTheNeedAroseIsNeverUsed() {
    group.serve(2);
    client.whenAvailable(() -> {});
    TestTransport.Asked asked = take();
    User later = need();
    asked.answer(at(2));
    assertEquals(0, later.got.size());
    assertEquals(0, client.next());
    take().answer(at(2));
    assertEquals(1, later.got.size());
  }

  @Test
  void aSecondNeedWhileTheTaskRunsIsNotServedFromTheSameRequest() {
    group.serve(2);
    List<Long> got = new ArrayList<>();
    client.whenAvailable(() -> {
      got.add(client.next());
      got.add(client.next());
    });
    need();
    take().answer(at(2));
    assertTrue(got.get(0) > 0);
    assertEquals(0, got.get(1));
  }

  @Test
  void afterAFailureItAsksAgainWhileSomebodyWaits() {
    group.serve(2);
    User user = need();
    for (RequestFailure failure : RequestFailure.values()) {
      take().reply().failed(failure);
      assertEquals(0, underWay(), "not at once");
      here.loop.pass(TimestampClient.PAUSE_MILLIS);
    }
    TestTransport.Asked asked = take();
    asked.answer(at(2));
    asked.answer(at(2));
    assertEquals(1, user.got.size());
    assertEquals(0, here.loop.timers());
  }

  @Test
  void aRequestIsGivenUpInTime() {
    group.serve(2);
    need();
    assertEquals(here.loop.nanoTime() + TimestampClient.TIMEOUT_MILLIS * 1_000_000, take().deadlineNanos());
  }

  @Test
  void anOverdueRequestIsRepeatedAndItsLateAnswerServesOnlyEarlierNeeds() {
    group.serve(2);
    User early = need();
    TestTransport.Asked first = take();
    User later = need();
    here.loop.pass(TimestampClient.PATIENCE_MILLIS);
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    TestTransport.Asked second = take();
    first.reply().answered(TimestampWire.encode(new TimestampWire.Answer.Given(new TimestampRun(7, 2))));
    assertEquals(List.of(7L), early.got);
    assertEquals(List.of(), later.got);
    early.need();
    second.reply().answered(TimestampWire.encode(new TimestampWire.Answer.Given(new TimestampRun(20, 2))));
    assertEquals(List.of(20L), later.got);
    assertEquals(List.of(7L), early.got, "its second need is younger than that request");
  }

  @Test
  void aHintIsFollowedAtOnceButNotInCircles() {
    group.serve(2);
    User user = need();
    group.store(2).stepDown();
    group.elect(group.store(3));
    take().answer(at(2));
    TestTransport.Asked redirected = take();
    assertEquals(3, redirected.store());
    redirected.reply().answered(TimestampWire.encode(new TimestampWire.Answer.Elsewhere(2)));
    assertEquals(0, underWay());
    group.settle();
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    take().answer(at(3));
    assertEquals(1, user.got.size());
  }

  @Test
  void whileNobodyIsKnownToLeadItWaits() {
    User user = need();
    here.loop.pass(3 * TimestampClient.PAUSE_MILLIS);
    assertEquals(0, underWay());
    group.serve(2);
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    take().answer(at(2));
    assertEquals(1, user.got.size());
  }

  @Test
  void aLeaderWithoutALeaseMakesItWait() {
    group.serve(2);
    User user = need();
    group.nowMillis += ScriptedGroup.LEASE_MILLIS;
    take().answer(at(2));
    group.store(2).loop.pass(TimestampServer.HOLD_MILLIS_MAX);
    assertEquals(0, user.got.size());
    group.store(2).renew();
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    take().answer(at(2));
    assertEquals(1, user.got.size());
  }

  @Test
  void anAnswerThatIsNotUnderstoodIsAFailure() {
    group.serve(2);
    User user = need();
    take().reply().answered(new byte[]{9});
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    take().reply().answered(TimestampWire.encode(new TimestampWire.Answer.Refused("too new")));
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    take().answer(at(2));
    assertEquals(1, user.got.size());
  }

  @Test
  void whenLeadershipComesHereWhatIsUnderWayIsVoid() {
    group.serve(2);
    User user = need();
    TestTransport.Asked old = take();
    group.nowMillis += ScriptedGroup.LEASE_MILLIS;
    byte[] early = TimestampWire
        .encode(new TimestampWire.Answer.Given(new TimestampRun(group.store(2).oracle.next() + 1, 1)));
    group.store(2).stepDown();
    group.serve(1);
    user.need();
    assertEquals(1, user.got.size(), "served here");
    here.stepDown();
    group.nowMillis += ScriptedGroup.LEASE_MILLIS;
    group.serve(3);
    user.got.clear();
    user.need();
    old.reply().answered(early);
    assertEquals(0, user.got.size(), "this need is younger than that request");
    take().answer(at(3));
    assertEquals(1, user.got.size());
  }

  @Test
  void whoWaitsForAnAnswerWhenLeadershipComesHereIsServedHereAfterItsFailure() {
    group.serve(2);
    User user = need();
    group.store(2).stepDown();
    group.serve(1);
    take().reply().failed(RequestFailure.LOST);
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    assertEquals(1, user.got.size());
    assertEquals(0, underWay());
  }

  @Test
  void whoWaitsHereWhenLeadershipGoesIsServedFromElsewhere() {
    group.elect(here);
    User user = need();
    here.stepDown();
    group.serve(2);
    here.loop.turn();
    take().answer(at(2));
    assertEquals(1, user.got.size());
  }

  @Test
  void moreNeedsThanOneRequestHoldsGoInSeveral() {
    group.serve(2);
    need();
    List<User> users = new ArrayList<>();
    for (int i = 0; i < TimestampWire.TIMESTAMPS_MAX + 1; i++) users.add(need());
    for (int i = 0; i < 3; i++) take().answer(at(2));
    for (User user : users) assertEquals(1, user.got.size());
    assertEquals(0, underWay());
  }

  @Test
  void aRunSharesNoTimestampWithTheNeedsAroundIt() {
    group.serve(2);
    List<Long> runs = new ArrayList<>();
    User before = new User();
    before.need();
    client.fetchRun(10, runs::add);
    User after = need();
    client.fetchRun(TimestampWire.RUN_MAX, runs::add);
    take().answer(at(2));
    assertEquals(List.of(before.got.getFirst() + 1), runs);
    assertEquals(List.of(before.got.getFirst() + 11), after.got);
    take().answer(at(2));
    assertEquals(runs.get(1) + TimestampWire.RUN_MAX, group.store(2).oracle.next());
  }

  @Test
  void aRunThatIsShortOrSpansTwoMillisecondsIsFetchedAgain() {
    group.serve(2);
    List<Long> runs = new ArrayList<>();
    client.fetchRun(3, runs::add);
    long border = Timestamps.of(5, 0);
    for (TimestampRun run : List.of(new TimestampRun(7, 2), new TimestampRun(border - 2, 3),
        new TimestampRun(border + 1, 3)))
      take().reply().answered(TimestampWire.encode(new TimestampWire.Answer.Given(run)));
    assertEquals(List.of(border + 1), runs);
  }

  @Test
  void anAnswerWithFewerIsFilledUpByTheNext() {
    group.serve(2);
    need();
    User second = need();
    User third = need();
    take().answer(at(2));
    long ts = group.store(2).oracle.next();
    take().reply().answered(TimestampWire.encode(new TimestampWire.Answer.Given(new TimestampRun(ts, 1))));
    assertEquals(List.of(ts), second.got);
    take().answer(at(2));
    assertEquals(1, third.got.size());
  }

  @Test
  void hurryingSendsNothingIfTheRequestUnderWayServesAllNeeds() {
    group.serve(2);
    User user = need();
    client.hurry();
    assertEquals(1, underWay());
    take().answer(at(2));
    assertEquals(1, user.got.size());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 2})
  void aStoreThatNamesNoLeaderOrItselfIsAskedAgainOnlyAfterAPause(long named) {
    group.serve(2);
    User first = need();
    take().reply().answered(TimestampWire.encode(new TimestampWire.Answer.Elsewhere(named)));
    User second = need();
    assertEquals(0, underWay());
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    take().answer(at(2));
    assertEquals(List.of(1, 1), List.of(first.got.size(), second.got.size()));
  }

  @Test
  void aLateAnswerThatServesEverybodyLeavesNothingToAskFor() {
    group.serve(2);
    User user = need();
    TestTransport.Asked first = take();
    here.loop.pass(TimestampClient.PATIENCE_MILLIS);
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    TestTransport.Asked second = take();
    first.answer(at(2));
    client.hurry();
    second.reply().failed(RequestFailure.LOST);
    here.loop.pass(TimestampClient.PAUSE_MILLIS);
    assertEquals(1, user.got.size());
    assertEquals(0, underWay());
  }

  @Test
  void aRunThatTheLimitCutsShortWaitsForTheNextLimit() {
    group.serve(1);
    here.loop.wall += TimestampOracle.WINDOW_MILLIS - 1;
    int count = TimestampWire.RUN_MAX - 1;
    int fitting = (1 << Timestamps.LOGICAL_BITS) / count;
    List<Long> runs = new ArrayList<>();
    for (int i = 0; i <= fitting; i++) client.fetchRun(count, runs::add);
    assertEquals(fitting, runs.size());
    group.settle();
    assertEquals(runs.get(fitting) + count, here.oracle.next());
  }

  @Test
  void aHintThatComesWhileTasksAreServedSendsNoRequestBeforeAllHaveRun() {
    group.serve(2);
    List<TestTransport.Asked> later = new ArrayList<>();
    client.whenAvailable(() -> {
      later.getFirst().reply().answered(TimestampWire.encode(new TimestampWire.Answer.Elsewhere(3)));
      assertEquals(0, wire.underWay());
    });
    TestTransport.Asked earlier = take();
    User second = need();
    client.hurry();
    later.add(take());
    earlier.answer(at(2));
    take().answer(at(2));
    assertEquals(1, second.got.size());
  }
}
