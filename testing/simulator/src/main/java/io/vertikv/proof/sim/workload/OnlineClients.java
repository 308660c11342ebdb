package io.vertikv.proof.sim.workload;

import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.proof.workload.RequestOutcome;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** Carries the questions of an {@link OnlineWorkload} to any nodes. */
final class OnlineClients extends ClientGroup {
  /** Of so many questions one goes to another node. */
  private static final int QUESTIONS_PER_NODE = 5;
  private static final int LOOK_MILLIS = 10;

  private final OnlineWorkload workload;
  private final SimFeature feature;
  private final Pattern acts;
  private final int restMillis;
  private int asking;

  OnlineClients(SimCluster cluster, RandomGenerator random, OnlineWorkload workload, SimFeature feature, String acts) {
    super(cluster, random);
    this.workload = workload;
    this.feature = feature;
    this.acts = Pattern.compile(acts);
    restMillis = workload.isEager() ? 1 : cluster.profile().restMillis;
    for (int i = 0; i < workload.clients(); i++) new Client(i).later();
  }

  @Override
  public void stop() {
    stopped = true;
    workload.stop();
  }

  @Override
  public boolean idle() { return asking == 0 && workload.isOver(); }

  @Override
  public String complaint() { return asking + " clients wait; " + workload.summary(); }

  private final class Client extends ConnectedClient {
    private final int number;
    private int node;
    /** Null: nothing is. */
    private OnlineWorkload.Question asked;

    Client(int number) { this.number = number; }

    void later() { later(stopped ? LOOK_MILLIS : restMillis); }

    private void later(int meanMillis) { within(2L * meanMillis, this::begin); }

    private void begin() {
      if (idle()) {
        if (workload.mayResume()) later();
        return;
      }
      if (connection != null && !workload.isInTransaction(number)
          && (workload.needsNewConnections() || random.nextInt(QUESTIONS_PER_NODE) == 0))
        hangUp();
      if (connection != null || connect()) asked = workload.next(number, node, random);
      if (asked == null) {
        later();
        return;
      }
      asking++;
      send(asked.pipeline().stream().map(OnlineWorkload.Question::command).toList());
      OnlineWorkload.Question mine = asked;
      if (random.nextDouble() < cluster.profile().reset())
        within(20, () -> {
          if (asked == mine) hangUp();
        });
    }

    private boolean connect() {
      node = anyNode();
      return tryConnect(cluster, node);
    }

    @Override
    public void lost() {
      connection = null;
      era++;
      if (asked == null) workload.disconnected(number);
      while (asked != null) end().failed().accept(true);
    }

    @Override
    public void heard(WireReply reply) {
      SimViolation.check(asked != null, "a client was answered what it had not asked: %s", reply);
      List<String> begin = asked.command().subList(0, Math.min(2, asked.command().size()));
      if (!(reply instanceof WireReply.Failure) && acts.matcher(String.join(" ", begin)).lookingAt()) {
        cluster.acts(feature);
        // No other workload shows the progress of such a run.
        if (feature == SimFeature.WRITE_FENCE) acknowledged++;
      }
      RequestOutcome.tell(end(), reply);
    }

    private OnlineWorkload.Question end() {
      OnlineWorkload.Question question = asked;
      asked = question.behind();
      if (asked != null) return question;
      asking--;
      cluster.trace().note(number, "has asked " + question.command().getFirst(), node, 0);
      // A snapshot takes a question for each region, and placement may have made hundreds: the rests would outlast the time to heal.
      later(stopped || workload.isInTransaction(number) ? 1 : restMillis);
      return question;
    }
  }
}
