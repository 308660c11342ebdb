package io.vertikv.store.rpc.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.group.HandLoop;
import io.vertikv.store.health.PeerProbes;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Four stores on one loop. The link between the first and the second is cut. */
class RelayTest {

  private final HandLoop loop = new HandLoop();
  private final Set<Set<Long>> cuts = new HashSet<>();
  private final List<Store> stores = new ArrayList<>(LongStream.rangeClosed(1, 4).mapToObj(Store::new).toList());
  private final Store origin = stores.get(0);
  private final Store target = stores.get(1);
  private final Store relay = stores.get(2);
  private final Store spare = stores.get(3);
  private final List<String> outcomes = new ArrayList<>();

  @BeforeEach
  void cutOneLink() {
    rounds(2);
    cut(origin, target);
  }

  @Test
  void theTargetGetsARequestAsOneOfItsOrigin() {
    ask(7);
    assertEquals(List.of("7 from 1"), target.heard);
    target.answers.getFirst().accept(new byte[]{9});
    loop.run();
    assertEquals(List.of("09"), outcomes);
    assertEquals(List.of(2L), origin.found);
  }

  @Test
  void aRelayForwardsNothingThatItsRuleForbids() {
    relay.forwards = false;
    spare.forwards = false;
    ask(7);
    assertEquals(List.of("NOT_SENT"), outcomes);
    assertEquals(List.of(), target.heard);
  }

  @Test
  void theGroupOfARelayedRequestIsThatOfItsContent() {
    assertEquals(7, target.dispatcher.groupOf(RelayWire.delivery(1, request(7))));
    assertEquals(0, target.dispatcher.groupOf(new byte[]{(byte) RequestKind.RELAYED.code(), 1}));
  }

  @Test
  void onlyARequestThatTheRelayHasNotForwardedCountsAsNotSent() {
    ask(1);
    cut(relay, target);
    ask(2);
    assertEquals(List.of("LOST", "NOT_SENT"), outcomes);
    assertEquals(List.of("1 from 1", "lost 3", "lost 1"), target.heard);
  }

  @Test
  void theTargetIsToldWhenTheRelayLosesTheOrigin() {
    ask(1);
    cut(origin, relay);
    assertEquals(List.of("LOST"), outcomes);
    assertEquals(List.of("1 from 1", "lost 1"), target.heard);
    assertEquals(spare.id, origin.routes.relayTo(target.id));
  }

  @Test
  void aStoreWhoseRequestsWereRelayedCanBecomeTheRelayToItsFormerRelay() {
    ask(1);
    cuts.clear();
    rounds(2);
    cut(target, relay);
    assertEquals(origin.id, target.routes.relayTo(relay.id));
  }

  @Test
  void aDeadStoreGetsNoRelayAndIsNotReported() {
    for (Store each : List.of(origin, target, relay)) cuts.add(Set.of(each.id, spare.id));
    for (Store each : List.of(origin, target, relay)) each.lost(spare);
    loop.run();
    assertEquals(0, origin.routes.relayTo(spare.id));
    rounds(RelayRoutes.ROUNDS_UNREPORTED);
    assertEquals(Optional.empty(), origin.routes.linksDown());
    rounds(1);
    assertEquals(Optional.of("store 2 is reached only through store 3"), origin.routes.linksDown());
    assertEquals(Optional.empty(), relay.routes.linksDown());
  }

  /** Only one of 18 candidates has kept its link, and the probes of the origin do not show that. */
  @Test
  void aSearchAmongManyStoresAsksAFewAndTheNextSearchAsksOthers() {
    LongStream.rangeClosed(5, 20).mapToObj(Store::new).forEach(stores::add);
    cuts.clear();
    rounds(RelayRoutes.ROUNDS_KEPT + 1);
    for (Store each : stores) if (each != target && each != spare) cuts.add(Set.of(each.id, target.id));
    origin.relayRequests = 0;
    for (int searches = 1; searches <= 5; searches++) {
      assertEquals(0, origin.routes.relayTo(target.id));
      origin.routes.everySecond();
      loop.run();
      assertEquals(searches * RelayRoutes.RELAYS_ASKED_MAX, origin.relayRequests);
    }
    assertEquals(spare.id, origin.routes.relayTo(target.id));
  }

  @Test
  void aSlowRelayIsReplacedOnlyByAHealthyOne() {
    relay.pace = new ProbedStatus.Pace(0, 0, 0, 0, true);
    rounds(2);
    assertEquals(spare.id, origin.routes.relayTo(target.id));
    spare.pace = relay.pace;
    rounds(2);
    assertEquals(spare.id, origin.routes.relayTo(target.id));
  }

  @Test
  void requestsDoNotOvertakeRelayedOnesWhenTheLinkReturns() {
    origin.transport.request(target.id, request(1), Transport.NO_DEADLINE, new Outcome());
    cuts.clear();
    ask(2);
    assertEquals(List.of("1 from 1", "2 from 1"), target.heard);
    target.answers.forEach(answer -> answer.accept(new byte[0]));
    loop.run();
    ask(3);
    assertTrue(origin.waitsFor(target));
    rounds(RelayRoutes.ROUNDS_KEPT + 1);
    assertEquals(0, origin.routes.relayTo(target.id));
  }

  @Test
  void aRelayForwardsNoMoreThanItsLimit() {
    for (int i = 0; i <= RelayServer.REQUESTS_MAX; i++) ask(1);
    assertEquals(List.of("NOT_SENT"), outcomes);
    assertEquals(RelayServer.REQUESTS_MAX, target.heard.size());
  }

  @Test
  void probesSnapshotsAndEnvelopesAreNotRelayed() {
    for (RequestKind kind : List.of(RequestKind.PROBE, RequestKind.SNAPSHOT, RequestKind.RELAY, RequestKind.RELAYED))
      origin.transport.request(target.id, new byte[]{(byte) kind.code()}, Transport.NO_DEADLINE, new Outcome());
    assertFalse(origin.waitsFor(relay));
    origin.request(relay.id, new byte[]{(byte) RequestKind.RELAY.code(), 1}, Transport.NO_DEADLINE, new Outcome());
    loop.run();
    assertEquals(List.of("NOT_SENT", "NOT_SENT", "NOT_SENT", "NOT_SENT", "01"), outcomes);
  }

  @Test
  void theBytesOfTheEnvelopesStay() {
    HexFormat hex = HexFormat.of();
    assertEquals("13010000000000000002000003e80207", hex.formatHex(RelayWire.forward(2, 1000, request(7))));
    assertEquals("14010000000000000001000207", hex.formatHex(RelayWire.delivery(1, request(7))));
    assertEquals("1401000000000000000101", hex.formatHex(RelayWire.gone(1)));
  }

  private static byte[] request(int number) { return new byte[]{(byte) RequestKind.OPERATIONS.code(), (byte) number}; }

  private void ask(int number) {
    origin.transport.request(target.id, request(number), Transport.NO_DEADLINE, new Outcome());
    loop.run();
  }

  private void cut(Store one, Store other) {
    cuts.add(Set.of(one.id, other.id));
    one.lost(other);
    other.lost(one);
    loop.run();
    // Those of the first cut are of no interest.
    if (cuts.size() == 1) target.heard.clear();
  }

  private void rounds(int count) {
    for (int i = 0; i < count; i++) {
      for (Store each : stores) {
        each.probes.everySecond();
        each.routes.everySecond();
      }
      loop.run();
    }
  }

  private final class Outcome implements Transport.ReplyTarget {

    @Override
    public void answered(byte[] payload) { outcomes.add(HexFormat.of().formatHex(payload)); }

    @Override
    public void failed(Transport.RequestFailure failure) { outcomes.add(failure.name()); }
  }

  /** Its own direct transport, and the handler of operations, which it leaves unanswered. */
  private final class Store implements Transport, RequestDispatcher.RequestHandler {

    private record Sent(long to, ReplyTarget reply) {}

    final long id;
    final RequestDispatcher dispatcher = new RequestDispatcher();
    final PeerProbes probes;
    final RelayRoutes routes;
    final Transport transport;
    final Set<Sent> unanswered = new HashSet<>();
    final List<String> heard = new ArrayList<>();
    final List<Consumer<byte[]>> answers = new ArrayList<>();
    final List<Long> found = new ArrayList<>();
    ProbedStatus.Pace pace = ProbedStatus.Pace.HEALTHY;
    int relayRequests;
    boolean forwards = true;

    Store(long id) {
      this.id = id;
      probes = new PeerProbes(loop, this,
          new PeerProbes.Sources(this::others, () -> new ProbedStatus.Clocks(0, 0, false), () -> pace, () -> 0,
              () -> true));
      routes = new RelayRoutes(
          new RelayRoutes.Environment(loop, this, this::linked, this::others, probes::answers, found::add));
      transport = new RelayedTransport(loop, this, this::linked, routes);
      dispatcher.place(RequestKind.PROBE, probes);
      dispatcher.place(RequestKind.OPERATIONS, this);
      dispatcher.place(RequestKind.RELAY, new RelayServer(loop, this, (_, _) -> forwards));
      dispatcher.place(RequestKind.RELAYED, new RelayTarget(dispatcher, dispatcher::relayLost));
    }

    List<Long> others() { return stores.stream().map(each -> each.id).filter(other -> other != id).toList(); }

    boolean linked(long other) { return !cuts.contains(Set.of(id, other)); }

    boolean waitsFor(Store other) { return unanswered.stream().anyMatch(sent -> sent.to == other.id); }

    void lost(Store other) {
      for (Sent sent : List.copyOf(unanswered))
        if (sent.to == other.id && unanswered.remove(sent)) sent.reply.failed(RequestFailure.LOST);
      dispatcher.disconnected(other.id);
      routes.disconnected(other.id);
    }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      if (!linked(store)) {
        loop.execute(() -> reply.failed(RequestFailure.NOT_SENT));
        return;
      }
      if (payload[0] == RequestKind.RELAY.code()) relayRequests++;
      Sent sent = new Sent(store, reply);
      unanswered.add(sent);
      loop.execute(() -> stores.get((int) store - 1).dispatcher.asked(id, payload, answer -> loop.execute(() -> {
        if (unanswered.remove(sent)) reply.answered(answer);
      })));
    }

    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError("no Raft here"); }

    @Override
    public void flush() {}

    @Override
    public long groupOf(byte[] payload) { return payload[1]; }

    @Override
    public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
      heard.add(payload[1] + " from " + fromStore);
      answers.add(answer);
    }

    @Override
    public void disconnected(long store) { heard.add("lost " + store); }
  }

  @Test
  void aRelayRefusesWhatItsOriginShouldNotHaveSent() {
    byte[] snapshot = RelayWire.forward(target.id, 0, new byte[]{(byte) RequestKind.SNAPSHOT.code()});
    origin.request(relay.id, snapshot, Transport.NO_DEADLINE, new Outcome());
    loop.run();
    assertEquals(List.of("01"), outcomes);
  }

  @Test
  void anAnswerOfARelayThatCannotBeDecodedCountsAsLost() {
    for (byte[] answer : List.of(new byte[0], new byte[]{9}, RelayWire.failed(Transport.RequestFailure.DEADLINE))) {
      assertFalse(RelayWire.isAnswered(answer));
      RelayWire.reply(answer, new Outcome());
    }
    assertEquals(List.of("LOST", "LOST", "DEADLINE"), outcomes);
  }

  @Test
  @Tag("slow")
  void aRequestOrAnAnswerThatLeavesNoRoomForAnEnvelopeIsNotRelayed() {
    byte[] huge = Arrays.copyOf(request(1), RelayWire.PAYLOAD_BYTES_MAX + 1);
    origin.transport.request(target.id, huge, Transport.NO_DEADLINE, new Outcome());
    ask(2);
    target.answers.getFirst().accept(huge);
    loop.run();
    assertEquals(List.of("NOT_SENT", "LOST"), outcomes);
  }
}
