package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.load.Load;
import io.vertikv.proof.chaos.load.LoadSession;
import io.vertikv.proof.chaos.load.Meter;
import io.vertikv.proof.chaos.side.SideKind;
import io.vertikv.proof.chaos.side.SideLoad;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.store.version.Feature;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** A cluster and its load, from the first start to the verdict. */
final class TrialRun implements AutoCloseable {
  private static final long WELL_SECONDS = 30;
  private static final int LOOK_MILLIS = 200;
  private static final int PROBLEMS_SHOWN_MAX = 10;
  private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

  private final TrialPlan plan;
  private final PrintWriter out;
  private final ChaosCluster cluster;
  private final long beganNanos = System.nanoTime();
  private final List<SideLoad> sides = new ArrayList<>();
  private Load load;
  private long shownNanos;
  private long shownAcknowledged;
  private String shownTrouble = "";

  interface Script {
    /** True when all held. */
    boolean play(TrialRun stage) throws IOException, InterruptedException;
  }

  /** Plays the script on a new cluster. A {@link TrialFailed} becomes the verdict. */
  static boolean play(TrialPlan plan, int spares, PrintWriter out, Script script)
      throws IOException, InterruptedException {
    try (TrialRun stage = new TrialRun(plan, spares, out)) {
      try {
        return script.play(stage);
      } catch (TrialFailed failed) {
        return stage.giveUp(failed);
      }
    }
  }

  /** @param spares further nodes, which the trial starts */
  TrialRun(TrialPlan plan, int spares, PrintWriter out) throws IOException {
    this.plan = plan;
    this.out = out;
    this.cluster = ChaosCluster.of(plan.shape(), plan.nodes(), spares, plan.mainClass(), plan.folder(),
        plan.settings());
  }

  void expectRoom(long megabytes) throws IOException {
    long free = Files.getFileStore(plan.folder()).getUsableSpace() >> 20;
    if (free < megabytes)
      throw new ChaosFailed(megabytes + " MB may be needed in " + plan.folder() + ", " + free + " MB are free");
  }

  /** Starts the nodes that found the cluster, then the clients. */
  void open() throws IOException, InterruptedException {
    open(Feature.NEWEST);
  }

  /** The same for an earlier program: waits only for this cluster version. */
  void open(int clusterVersion) throws IOException, InterruptedException {
    cluster.startFounders(clusterVersion);
    say("%d nodes serve after %.1f s, with %s", plan.nodes(), seconds(System.nanoTime() - beganNanos), plan.shape());
    load = Load.start(plan.load(), cluster.endpoints(), plan.opener());
    shownNanos = System.nanoTime();
    awaitWrite(shownNanos);
  }

  /** Further clients, once the cluster is open. */
  void add(List<SideKind> kinds) {
    for (SideKind kind : kinds) sides.add(kind.start(cluster.endpoints(), plan.load()));
  }

  void add(SideLoad started) {
    sides.add(started);
  }

  ChaosCluster cluster() { return cluster; }

  Meter meter() { return load.meter(); }

  List<String> problems() {
    return Stream.concat(load.problems().stream(), sides.stream().flatMap(side -> side.problems().stream())).toList();
  }

  void say(String format, Object... arguments) {
    out.printf(Locale.ROOT, format + "%n", arguments);
  }

  /** One line: how far it is, how it goes, and what is wrong just now. */
  void progress(String present) {
    long nowNanos = System.nanoTime();
    long acknowledged = meter().acknowledged();
    say("%5.0f s  %,d acknowledged (%,.0f/s), %d refused, %d unknown, %d lost%s", seconds(nowNanos - beganNanos),
        acknowledged, (acknowledged - shownAcknowledged) / seconds(nowNanos - shownNanos), meter().refused(),
        meter().unknown(), meter().lost(), present.isEmpty() ? "" : "; " + present);
    String trouble = meter().lastTrouble();
    if (!trouble.equals(shownTrouble)) say("         %s", trouble);
    shownNanos = nowNanos;
    shownAcknowledged = acknowledged;
    shownTrouble = trouble;
  }

  /** Blocks until a write sent after that time is acknowledged; returns when that was. */
  long awaitWrite(long sinceNanos) throws InterruptedException {
    try {
      return meter().firstWriteSentAfter(sinceNanos).get(WELL_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException late) {
      throw new ChaosFailed("no write was acknowledged for " + WELL_SECONDS + " s while nothing was wrong", late);
    } catch (ExecutionException impossible) {
      throw new AssertionError("nobody fails this future", impossible);
    }
  }

  /** A node that is well takes writes again, whoever leads. */
  private void awaitWriteThrough(ChaosNode node) throws InterruptedException {
    List<List<String>> write = List.of(List.of("SET", "well:" + node.index(), "yes"));
    String last = "nothing";
    long beganNanos = System.nanoTime();
    while (System.nanoTime() - beganNanos < TimeUnit.SECONDS.toNanos(WELL_SECONDS)) {
      try (LoadSession session = plan.opener().open(node.redisPort())) {
        WireReply answer = session.ask(write).getFirst();
        if (answer.equals(new WireReply.Text("OK"))) return;
        last = answer.toString();
      } catch (IOException broken) {
        last = broken.toString();
      }
      Thread.sleep(LOOK_MILLIS);
    }
    throw new ChaosFailed(node.name() + " takes no write for " + WELL_SECONDS + " s while nothing is wrong: " + last);
  }

  /** The verdict. Every node that is not gone for good must be well by now. True when all held. */
  boolean finish(List<String> furtherProblems) throws InterruptedException {
    awaitWrite(System.nanoTime());
    double silence = seconds(meter().longestSilenceNanos(System.nanoTime()));
    for (ChaosNode node : cluster.nodes()) if (node.isExpected()) awaitWriteThrough(node);
    List<String> done = new ArrayList<>();
    for (SideLoad side : sides) done.add(side.finish());
    Load.Report report = load.finish();
    say("requests: %,d acknowledged, %d certainly not done, %d answered UNKNOWN, %d lost with their connection",
        meter().acknowledged(), meter().refused(), meter().unknown(), meter().lost());
    meter().reasons().forEach((reason, count) -> say("  %,d times: %s", count, reason));
    say("longest time without an acknowledged write: %.2f s", silence);
    say("eras that held: %s; %,d answers were the same at the very end", report.held(), report.settled());
    done.forEach(each -> say("%s", each));
    List<String> problems = new ArrayList<>(report.problems());
    for (SideLoad side : sides) problems.addAll(side.problems());
    problems.addAll(furtherProblems);
    return verdict(problems);
  }

  /** The trial cannot go on. */
  boolean giveUp(RuntimeException why) {
    return verdict(List.of(String.valueOf(why.getMessage())));
  }

  private boolean verdict(List<String> problems) {
    problems.stream().limit(PROBLEMS_SHOWN_MAX).forEach(problem -> say("%s", problem));
    if (problems.isEmpty()) say("everything held");
    else say("FAILED; data, output of the nodes and histories are in %s; again: %s", plan.folder(), plan.again());
    return problems.isEmpty();
  }

  static double seconds(long nanos) { return nanos / NANOS; }

  @Override
  public void close() throws IOException {
    sides.forEach(SideLoad::abandon);
    if (load != null) load.abandon();
    cluster.close();
  }
}
