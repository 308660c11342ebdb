package io.vertikv.proof.growth;

import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.WireReply;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Does the same with some elements and with ten times as many, and lets queues go round. */
final class GrowthTrial {
  /** @param turns of each queue: an element comes, and one goes */
  record Plan(int elements, int turns) {}

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private static final int TIMES = 10;
  private static final int BATCH = 500;
  private static final int IN_QUEUE = 200;
  private static final int ANSWER_MILLIS = 300_000;
  private static final int LOOK_MILLIS = 5;
  private static final int PARTS = 20;
  private static final Pattern EXPIRED = Pattern.compile("expired_keys:(\\d+)");

  private final RespWire wire;
  private final Plan plan;
  private final PrintWriter out;

  private GrowthTrial(RespWire wire, Plan plan, PrintWriter out) {
    this.wire = wire;
    this.plan = plan;
    this.out = out;
  }

  static void run(Class<?> mainClass, Path folder, Plan plan, PrintWriter out)
      throws IOException, InterruptedException {
    try (NodeProcess node = NodeProcess.launch(mainClass, folder.resolve("data"), folder.resolve("node.log"),
        List.of("--sync", "never")); RespWire wire = RespWire.connect(node.awaitPort(), ANSWER_MILLIS)) {
      GrowthTrial trial = new GrowthTrial(wire, plan, out);
      trial.growth();
      trial.queues();
    }
  }

  private void say(String format, Object... arguments) {
    out.printf(Locale.ROOT, format + "%n", arguments);
    out.flush();
  }

  private void growth() throws IOException, InterruptedException {
    say("time for %,d elements over that for %,d", TIMES * plan.elements, plan.elements);
    say("%-8s %8s %8s %8s %8s", "", "build", "walk", "remove", "expire");
    for (Grown each : Grown.values()) {
      // The first time is for the compiler.
      seconds(each, plan.elements);
      double[] less = seconds(each, plan.elements);
      double[] more = seconds(each, TIMES * plan.elements);
      say("%-8s %8.1f %8.1f %8.1f %8.1f", each.title(), more[0] / less[0], more[1] / less[1], more[2] / less[2],
          more[3] / less[3]);
    }
  }

  private double[] seconds(Grown grown, int count) throws IOException, InterruptedException {
    double build = timed(() -> inBatches(count, grown::add));
    double walk = timed(() -> ask(grown.walk()));
    double remove = timed(() -> inBatches(count, grown::remove));
    return new double[]{build, walk, remove, expire(grown, count)};
  }

  private static double timed(Work work) throws IOException, InterruptedException {
    long began = System.nanoTime();
    work.run();
    return (System.nanoTime() - began) / 1e9;
  }

  private interface Part {
    List<String> command(long from, long to);
  }

  private void inBatches(int count, Part part) throws IOException {
    for (int from = 0; from < count; from += BATCH) ask(part.command(from, Math.min(count, from + BATCH)));
  }

  /** From the moment on when all expire until all are gone. */
  private double expire(Grown grown, int count) throws IOException, InterruptedException {
    long before = expired();
    List<List<String>> commands = new ArrayList<>(BATCH);
    for (int i = 0; i < count; i++) commands.add(grown.small("small:" + i));
    askAll(commands);
    long due = System.currentTimeMillis() + 1_000 + count / 20;
    commands.clear();
    for (int i = 0; i < count; i++) commands.add(List.of("PEXPIREAT", "small:" + i, Long.toString(due)));
    askAll(commands);
    TimeUnit.MILLISECONDS.sleep(Math.max(0, due - System.currentTimeMillis()));
    return timed(() -> {
      while (expired() < before + count) Thread.sleep(LOOK_MILLIS);
    });
  }

  private long expired() throws IOException {
    Matcher counted = EXPIRED.matcher(ask(List.of("INFO", "stats")).toString());
    if (!counted.find()) throw new IOException("INFO does not tell how many keys have expired");
    return Long.parseLong(counted.group(1));
  }

  private void queues() throws IOException {
    say("%n%,d turns of a queue with %d elements: turns a second", plan.turns, IN_QUEUE);
    say("%-8s %10s %10s %8s", "", "first", "last", "ratio");
    for (Grown each : Grown.values()) {
      ask(each.add(0, IN_QUEUE));
      List<Double> speeds = new ArrayList<>();
      for (int part = 0; part < PARTS; part++) speeds.add(turns(each, part * (plan.turns / PARTS), plan.turns / PARTS));
      // What comes before is for the compiler.
      double first = speeds.get(PARTS / 4);
      say("%-8s %10.0f %10.0f %8.2f", each.title(), first, speeds.getLast(), speeds.getLast() / first);
      ask(List.of("FLUSHALL"));
    }
  }

  private double turns(Grown queue, int done, int count) throws IOException {
    long began = System.nanoTime();
    List<List<String>> commands = new ArrayList<>(2 * BATCH);
    for (int i = done; i < done + count; i++) {
      commands.add(queue.add(IN_QUEUE + i, IN_QUEUE + i + 1));
      commands.add(queue.take(i));
      if (commands.size() < 2 * BATCH) continue;
      askAll(commands);
      commands.clear();
    }
    askAll(commands);
    return count / ((System.nanoTime() - began) / 1e9);
  }

  private void askAll(List<List<String>> commands) throws IOException {
    for (int from = 0; from < commands.size(); from += BATCH) {
      List<List<String>> some = commands.subList(from, Math.min(commands.size(), from + BATCH));
      for (List<String> each : some) wire.write(each);
      wire.flush();
      for (int i = 0; i < some.size(); i++) requireNoError(wire.read());
    }
  }

  private WireReply ask(List<String> command) throws IOException {
    wire.write(command);
    wire.flush();
    return requireNoError(wire.read());
  }

  private static WireReply requireNoError(WireReply reply) throws IOException {
    if (reply instanceof WireReply.Failure(String message)) throw new IOException("the node refuses: " + message);
    return reply;
  }
}
