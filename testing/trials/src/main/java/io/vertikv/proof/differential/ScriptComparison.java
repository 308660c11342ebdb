package io.vertikv.proof.differential;

import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.lua.LuaPrograms;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.RedisProcess;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Sends the programs of {@link LuaPrograms} to Redis and to another server; the replies must be the same, byte for byte.
 * The seed of a program also decides whether its client speaks RESP3, and whether it runs as a function.
 */
final class ScriptComparison {
  /** @param differencesMax it stops after so many */
  record Plan(long seed, long programs, int differencesMax) {}

  /**
   * How far the programs ran in Redis.
   *
   * @param finished programs that returned their records
   * @param errors records that are errors
   */
  record Counts(long programs, long finished, long records, long errors, int differences) {
    @Override
    public String toString() {
      return "%d programs, %d returned their records: %d results and %d caught errors; %d differences"
          .formatted(programs, finished, records - errors, errors, differences);
    }
  }

  private record Program(long seed, String body) {}

  private static final int BATCH = 50;
  private static final int REPORT_PROGRAMS = 10_000;
  private static final int PATIENCE_MILLIS = 60_000;
  private static final int REMOVED_LINES_MAX = 24;

  private final LuaPrograms programs = new LuaPrograms();
  private final ServerClients redis;
  private final ServerClients other;
  private final PrintWriter out;
  private long compared;
  private long finished;
  private long records;
  private long errors;
  private int differences;

  private ScriptComparison(ServerClients redis, ServerClients other, PrintWriter out) {
    this.redis = redis;
    this.other = other;
    this.out = out;
  }

  /** Redis compares strings by the machine's locale unless it is given one. */
  static RedisProcess startRedis(Path program) throws IOException, InterruptedException {
    return RedisProcess.start(program, "--locale-collate", "C");
  }

  /** Compares with a new node in this process. */
  static Counts run(Plan plan, InetSocketAddress redis, PrintWriter out) throws IOException, InterruptedException {
    try (Nodes node = Nodes.start(Shape.PRODUCTION, 1, Map.of())) {
      return run(plan, redis, node.doors().getFirst(), Shape.PRODUCTION.login(), out);
    }
  }

  static Counts run(Plan plan, InetSocketAddress redis, InetSocketAddress other, Credentials login, PrintWriter out)
      throws IOException {
    Server reference = new Server("redis", List.of(redis), Credentials.NONE, true);
    try (ServerClients first = new ServerClients(reference, PATIENCE_MILLIS);
        ServerClients second = new ServerClients(new Server("other", List.of(other), login, false), PATIENCE_MILLIS)) {
      return new ScriptComparison(first, second, out).run(plan);
    }
  }

  private Counts run(Plan plan) throws IOException {
    out.println("seed " + plan.seed());
    while (compared < plan.programs() && differences < plan.differencesMax()) {
      long from = plan.seed() + compared;
      List<Program> batch = LongStream.range(from, from + Math.min(BATCH, plan.programs() - compared))
          .mapToObj(seed -> new Program(seed, programs.body(seed))).toList();
      List<Value> expected = replies(redis, batch);
      List<Value> actual = replies(other, batch);
      for (int i = 0; i < batch.size() && differences < plan.differencesMax(); i++) {
        count(expected.get(i));
        if (!expected.get(i).equals(actual.get(i))) report(batch.get(i), expected.get(i), actual.get(i));
      }
      if (compared % REPORT_PROGRAMS == 0 && compared < plan.programs()) out.println(counts().toString());
    }
    out.println(counts().toString());
    return counts();
  }

  private Counts counts() { return new Counts(compared, finished, records, errors, differences); }

  /** One for each program. SCRIPT FLUSH frees what Redis has not collected. */
  private List<Value> replies(ServerClients server, List<Program> batch) throws IOException {
    List<TestCommand> commands = new ArrayList<>(List.of(TestCommand.of("SCRIPT", "FLUSH", "SYNC")));
    List<Integer> positions = new ArrayList<>();
    for (Program program : batch) {
      commands.addAll(commands(program));
      positions.add(commands.size() - 1);
    }
    List<Value> all = server.send(new Pipeline(0, commands, 1, false, ""));
    if (all.getLast().isNothing()) {
      Program last = batch.get((int) positions.stream().filter(at -> at < all.size() - 1).count());
      throw new TrialFailed(
          (server == redis ? "Redis" : "the server") + " did not answer " + all.getLast() + " at seed "
              + last.seed() + " or soon after:\n" + last.body());
    }
    // If FUNCTION LOAD has failed, its error is the program's reply.
    return positions.stream().map(at -> all.get(all.get(at - 1).isError() ? at - 1 : at))
        .map(ScriptComparison::withLinesDecoded).toList();
  }

  /** The one known difference, which all commands have: an error or status line shows U+FFFD for invalid UTF-8. */
  private static Value withLinesDecoded(Value reply) {
    if (reply.isAggregate())
      return Value.of(reply.type(), reply.items().stream().map(ScriptComparison::withLinesDecoded).toList());
    if (reply.type() != '-' && reply.type() != '+') return reply;
    return Value.of(reply.type(),
        new String(reply.text().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
  }

  private List<TestCommand> commands(Program program) {
    TestCommand hello = TestCommand.of("HELLO", program.seed() % 3 == 0 ? "3" : "2");
    String text = programs.prelude() + program.body();
    if (program.seed() % 16 != 0) return List.of(hello, TestCommand.of("EVAL", text, "1", "key", "41", "text"));
    String library = "#!lua name=random\nredis.register_function('random', function(KEYS, ARGV) collectgarbage() "
        + text
        + "\nend)";
    return List.of(hello, TestCommand.of("FUNCTION", "LOAD", "REPLACE", library),
        TestCommand.of("FCALL", "random", "1", "key", "41", "text"));
  }

  private void count(Value reply) {
    compared++;
    if (reply.items().isEmpty() || reply.items().getFirst().items().isEmpty()) return;
    List<Value> log = reply.items().getFirst().items();
    finished++;
    records += log.size();
    errors += log.stream().filter(each -> each.text().startsWith("!")).count();
  }

  private void report(Program program, Value expected, Value actual) throws IOException {
    differences++;
    out.println("DIFFERENCE; replay: bin/vertikv trial lua --seed " + program.seed() + " --programs 1");
    out.println(firstDifference(expected, actual));
    Program reduced = reduce(program);
    out.println(
        "reduced, after the " + programs.prelude().lines().count() + " lines of prelude.lua:\n" + reduced.body());
    out.println(
        firstDifference(replies(redis, List.of(reduced)).getFirst(), replies(other, List.of(reduced)).getFirst())
            + "\n");
  }

  /** Removes runs of lines, long ones first, as long as the replies differ. The first line stays: it seeds {@code math.random}. */
  private Program reduce(Program program) throws IOException {
    List<String> lines = program.body().lines().toList();
    for (int length = REMOVED_LINES_MAX; length > 0; length--) {
      for (int at = lines.size() - length; at > 0; at = Math.min(at - 1, lines.size() - length)) {
        List<String> fewer = new ArrayList<>(lines);
        fewer.subList(at, at + length).clear();
        List<Program> candidate = List.of(new Program(program.seed(), String.join("\n", fewer)));
        if (!replies(redis, candidate).equals(replies(other, candidate))) lines = fewer;
      }
    }
    return new Program(program.seed(), String.join("\n", lines));
  }

  private static String firstDifference(Value expected, Value actual) {
    for (int i = 0; i < Math.min(expected.items().size(), actual.items().size()); i++) {
      if (!expected.items().get(i).equals(actual.items().get(i)))
        return firstDifference(expected.items().get(i), actual.items().get(i));
    }
    return "  Redis: " + expected + "\n  other: " + actual;
  }
}
