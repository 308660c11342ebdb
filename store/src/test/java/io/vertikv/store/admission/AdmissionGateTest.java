package io.vertikv.store.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Costly work at a gate with the default limits, in virtual time. */
class AdmissionGateTest {
  private static final AdmissionLimits LIMITS = AdmissionLimits.DEFAULT.forCostlyWork();
  private static final int AT_REST = (int) (LIMITS.bytesAtRest() / AdmissionLimits.COSTLY_WORK_BYTES);

  private final QueueingModel loop = new QueueingModel(0);
  private final AdmissionPolicy policy = AdmissionPolicy.of(LIMITS);
  private final AdmissionGate gate = new AdmissionGate(loop, policy);
  private final LongWork longWork = new LongWork(loop);
  private final Queue<Query> running = new ArrayDeque<>();
  private boolean computes = true;

  private final class Query implements AdmissionGate.Work {
    private AdmissionTicket ticket;

    @Override
    public int weight() { return AdmissionLimits.COSTLY_WORK_BYTES; }

    @Override
    public void admitted(AdmissionTicket granted) {
      ticket = granted;
      longWork.add(granted, () -> computes);
      running.add(this);
    }
  }

  private List<Query> send(AdmissionGate.Line line, int count) {
    List<Query> sent = new ArrayList<>();
    while (sent.size() < count) {
      sent.add(new Query());
      line.add(sent.getLast());
    }
    return sent;
  }

  private void finishOne(long millis) {
    loop.pass(millis);
    longWork.finish(running.remove().ticket);
    loop.pass(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_000})
  void workThatComputesLongerThanAPeriodStaysBounded(int crowd) {
    for (int i = 0; i < crowd; i++) send(gate.new Line("app"), 1);
    for (int i = 0; i < 50; i++) {
      finishOne(500);
      assertTrue(running.size() <= 2 * AT_REST, running.size() + " run");
    }
    assertEquals(crowd - 50 - running.size(), policy.waits().waiting());
  }

  @Test
  void workThatWaitsForOthersLeavesTheWindowByItsAge() {
    computes = false;
    send(gate.new Line("app"), 4 * AT_REST);
    loop.pass(1_500);
    assertEquals(4 * AT_REST, running.size());
  }

  @Test
  void endlessWorkDoesNotCloseTheGateForEver() {
    send(gate.new Line("app"), 2 * AT_REST);
    loop.pass(500);
    int before = running.size();
    loop.pass(10_000);
    assertTrue(running.size() > before && running.size() <= before + 12, before + " and then " + running.size());
  }

  @Test
  void shortWorkThatPassesDoesNotKeepEndlessWorkInTheWindow() {
    send(gate.new Line("app"), 2 * AT_REST);
    AdmissionGate.Line light = gate.new Line("app");
    loop.pass(500);
    int before = running.size();
    for (int i = 0; i < 20; i++) {
      AdmissionTicket ticket = light.pass(AdmissionLimits.COSTLY_WORK_BYTES);
      longWork.add(ticket, () -> true);
      longWork.finish(ticket);
      loop.pass(500);
    }
    assertTrue(running.size() > before, before + " and then " + running.size());
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 10_000})
  void aConnectionKeepsItsOrderAndAnotherDoesNotWaitForAllOfIt(int pipeline) {
    List<Query> heavy = send(gate.new Line("app"), pipeline);
    List<Query> light = send(gate.new Line("app"), 10);
    List<Query> finished = new ArrayList<>();
    while (light.getLast().ticket == null) {
      finished.add(running.element());
      finishOne(1);
    }
    assertTrue(finished.size() <= 3 * light.size(), finished.size() + " have ended before");
    finished.removeAll(light);
    assertEquals(heavy.subList(0, finished.size()), finished);
  }

  @Test
  void removedWorkNeverRunsAndItsConnectionLeavesTheQueue() {
    AdmissionGate.Line line = gate.new Line("app");
    List<Query> sent = send(line, 3 * AT_REST);
    int admitted = running.size();
    assertFalse(gate.wasOpen());
    assertEquals(1, policy.waits().waiting());

    assertEquals(sent.size() - admitted, sent.stream().filter(line::remove).count());
    assertEquals(0, policy.waits().waiting());
    for (int i = 0; i < admitted; i++) finishOne(1);
    assertEquals(0, running.size());
  }
}
