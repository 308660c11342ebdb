package io.vertikv.proof.sql;

import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.sql.ScheduleLane.Comparison;
import io.vertikv.proof.sql.ScheduleLane.Verdict;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial sql-schedules}. */
@Command(name = "sql-schedules", header = "Compare concurrent SQL transactions with those of PostgreSQL 15.",
    description = "Needs PostgreSQL's programs, on the PATH or where Debian has them. Generates schedules of two and three sessions, "
        + "and compares rows, SQLSTATEs, who waits, and the final tables. At SERIALIZABLE the servers may fail different "
        + "statements with 40001, and VertiKV's answers must then be those of a serial order. Fails after any other difference.")
public final class SqlSchedulesCommand extends TrialCommand {

  /** PostgreSQL accepts 100 connections, and a lane has five. */
  private static final int LANES_MAX = 19;

  private interface LaneWork<T> {
    Comparison apply(ScheduleLane lane, T item) throws IOException, InterruptedException;
  }

  @Option(names = "--seed", paramLabel = "N", defaultValue = "1", description = "Default: ${DEFAULT-VALUE}.")
  private long seed;

  @Option(names = "--schedules", paramLabel = "N", defaultValue = "10000",
      description = "How many are generated. The three levels take turns. Default: ${DEFAULT-VALUE}.")
  private int count;

  @Option(names = "--first", paramLabel = "N", defaultValue = "0",
      description = "The number of the first schedule. Default: ${DEFAULT-VALUE}.")
  private int first;

  @Option(names = "--without", paramLabel = "REGEX", description = "Leave out the statements in which it is found.")
  private String without;

  @Option(names = "--only-serializable",
      description = "Start the node without sql-read-committed. Its locks differ then, so only a serial order is required.")
  private boolean onlySerializable;

  @Option(names = "--lanes", paramLabel = "N", defaultValue = "16",
      description = "How many schedules run at once. Default: ${DEFAULT-VALUE}.")
  private int laneCount;

  @Option(names = "--shrink", paramLabel = "N", defaultValue = "16",
      description = "How many differing schedules are shrunk before they are printed. Default: ${DEFAULT-VALUE}.")
  private int shrunk;

  @Option(names = "--show-allowed",
      description = "Print the schedules with an added 40001, and those that had to be played slowly, and not only their names.")
  private boolean showsAllowed;

  private final List<ScheduleLane> lanes = new ArrayList<>();

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkAtLeast("--schedules", count, 1);
    checkAtLeast("--first", first, 0);
    checkAtLeast("--shrink", shrunk, 0);
    checkRange("--lanes", laneCount, 1, LANES_MAX);
    try (PostgresProcess postgres = PostgresProcess.start()) {
      return ScratchFolder.use("vertikv-sql-schedules", out, folder -> {
        int port = ChaosPorts.free(1).getFirst().admin();
        try (NodeProcess node = NodeProcess.launch(Main.class, folder.resolve("data"), folder.resolve("node.log"),
            List.of("--sync", "never", "--sql-port", Integer.toString(port), "--sql-read-committed",
                Boolean.toString(!onlySerializable)))) {
          node.awaitPort();
          for (int i = 0; i < laneCount; i++)
            lanes.add(new ScheduleLane(URI.create(postgres.url()),
                URI.create("postgresql://default@127.0.0.1:" + port + "/vertikv"), i, !onlySerializable));
          long start = System.nanoTime();
          boolean agrees = report(compareAll(out), out);
          out.println("in " + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s");
          node.kill();
          return agrees;
        } finally {
          for (ScheduleLane lane : lanes) lane.close();
        }
      });
    }
  }

  private SessionSchedule schedule(int number) {
    SessionSchedule whole = ScheduleGrammar.generate(seed, number,
        onlySerializable
            ? SessionSchedule.SERIALIZABLE
            : SessionSchedule.LEVELS.get(number % SessionSchedule.LEVELS.size()));
    return without == null
        ? whole
        : new SessionSchedule(whole.name(), whole.level(),
            whole.steps().stream().filter(step -> !step.sql().matches(".*(" + without + ").*")).toList());
  }

  /** Changes of the schema wait for each other in all of VertiKV, so their schedules come last and share one lane. */
  private List<Comparison> compareAll(PrintWriter out) throws InterruptedException {
    List<SessionSchedule> schedules = IntStream.range(first, first + count).mapToObj(this::schedule).toList();
    List<Comparison> all = new ArrayList<>(
        inLanes(lanes, schedules.stream().filter(each -> !each.changesSchema()).toList(),
            (lane, each) -> announced(lane.compare(each), out)));
    List<Comparison> toShrink = all.stream().filter(each -> each.verdict() == Verdict.DIFFERENT).limit(shrunk).toList();
    all.removeAll(toShrink);
    all.addAll(inLanes(lanes, toShrink, ScheduleLane::shrink));
    int[] shrinksLeft = {shrunk - toShrink.size()};
    all.addAll(inLanes(lanes.subList(0, 1), schedules.stream().filter(SessionSchedule::changesSchema).toList(),
        (lane, each) -> {
          Comparison found = announced(lane.compare(each), out);
          return found.verdict() == Verdict.DIFFERENT && shrinksLeft[0]-- > 0 ? lane.shrink(found) : found;
        }));
    return all;
  }

  /** The report comes only after the shrinking, which takes minutes if a session waits only at VertiKV. */
  private static Comparison announced(Comparison found, PrintWriter out) {
    if (found.verdict() == Verdict.DIFFERENT) {
      out.println("# " + found.schedule().name() + " differs");
      out.flush();
    }
    return found;
  }

  private static <T> List<Comparison> inLanes(List<ScheduleLane> used, List<T> items, LaneWork<T> work)
      throws InterruptedException {
    Queue<T> rest = new ConcurrentLinkedQueue<>(items);
    List<FutureTask<List<Comparison>>> tasks = new ArrayList<>();
    for (ScheduleLane lane : used) {
      tasks.add(new FutureTask<>(() -> {
        List<Comparison> done = new ArrayList<>();
        for (T item = rest.poll(); item != null; item = rest.poll()) done.add(work.apply(lane, item));
        return done;
      }));
      Thread.ofVirtual().start(tasks.getLast());
    }
    List<Comparison> all = new ArrayList<>();
    try {
      for (FutureTask<List<Comparison>> task : tasks) all.addAll(task.get());
    } catch (ExecutionException failure) {
      rest.clear();
      throw new TrialFailed(failure.getCause().toString());
    }
    return all;
  }

  private boolean report(List<Comparison> all, PrintWriter out) {
    all.sort(Comparator.comparing(Comparison::verdict).thenComparing(each -> each.schedule().steps().size()));
    for (Comparison each : all) {
      if (each.verdict().compareTo(Verdict.SERIALIZABLE) <= 0) continue;
      out.println("# " + each.schedule().name() + ": " + each.verdict().text);
      if (each.verdict() == Verdict.DIFFERENT || showsAllowed) out.println("\n" + each.text());
    }
    out.println(all.size() + " schedules, in " + all.stream()
        .filter(each -> each.theirs().stream().anyMatch(SessionSchedule.Event::waits)).count()
        + " of which a session waits");
    for (Verdict verdict : Verdict.values())
      out.println(verdict.text + ": " + all.stream().filter(each -> each.verdict() == verdict).count());
    return all.stream().noneMatch(each -> each.verdict() == Verdict.DIFFERENT);
  }
}
