package io.vertikv.proof.story;

import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Values of each type that a program knows, small and large, and its replies to the reads of them. Blocks. */
final class SampleContents {
  private static final int MANY = 2_000;
  private static final String LATE = "4102444800000";

  /** Commands with spaces between their words, and bars between the commands. */
  private record Sample(String writes, String reads) {}

  private record Read(String command, String reply) {}

  private static final List<Sample> SAMPLES = List.of(
      new Sample("SELECT 1|SET swapped one|SWAPDB 1 2|SELECT 0", "SELECT 2|GET swapped|SELECT 1|DBSIZE|SELECT 0"),
      new Sample("SET text value|SET long " + "x".repeat(300_000), "GET text|GET long"),
      new Sample("SET expiring 1|PEXPIREAT expiring " + LATE, "PEXPIRETIME expiring"),
      new Sample("MSET " + many(i -> "key" + i + " " + i), "MGET " + many(i -> "key" + i)),
      new Sample("HSET hash a 1|HSET hashes " + many(i -> "f" + i + " " + i) + "|HDEL hashes f7",
          "HGETALL hash|HLEN hashes|HMGET hashes " + many(i -> "f" + i)),
      new Sample("RPUSH list a b|RPUSH lists " + many(i -> "e" + i) + "|LPOP lists",
          "LRANGE list 0 -1|LRANGE lists 0 -1"),
      new Sample("SADD set a|SADD sets " + many(i -> "m" + i) + "|SREM sets m7",
          "SMEMBERS set|SCARD sets|SMISMEMBER sets " + many(i -> "m" + i)),
      new Sample("ZADD rank 1.5 a|ZADD ranks " + many(i -> i % 97 + " m" + i) + "|ZREM ranks m7",
          "ZRANGE rank 0 -1 WITHSCORES|ZRANGE ranks 0 -1 WITHSCORES|ZRANK ranks m1000"),
      new Sample("RAW.SET raw value", "RAW.GET raw"),
      new Sample(
          "XADD stream 1 a 1|XADD stream 2 b 2|XGROUP CREATE stream g 0|XREADGROUP GROUP g c COUNT 1 STREAMS stream >",
          "XRANGE stream - +|XPENDING stream g"),
      new Sample("HSETEX fields PXAT " + LATE + " FIELDS 1 a 1", "HGETALL fields|HPEXPIRETIME fields FIELDS 1 a"),
      new Sample("PFADD sketch " + many(i -> "v" + i), "PFCOUNT sketch"),
      new Sample(
          "JSON.SET document $ {\"a\":[" + many(i -> "" + i).replace(' ', ',') + "]}|JSON.ARRAPPEND document $.a 1",
          "JSON.GET document"));

  private final List<Read> reads = new ArrayList<>();

  private SampleContents() {}

  private static List<Sample> samples() {
    return Stream.concat(SAMPLES.stream(), TestedTypes.ALL.stream()
        .map(type -> new Sample(lines(type, type.sample()), lines(type, type.reads())))).toList();
  }

  private static String lines(TestedType type, List<String> lines) {
    return lines.stream().map(line -> String.join(" ", TestedType.words(line, type.name(), "text")))
        .collect(Collectors.joining("|"));
  }

  private static String many(IntFunction<String> words) {
    return IntStream.range(0, MANY).mapToObj(words).collect(Collectors.joining(" "));
  }

  /** Leaves out, and prints, the types whose first command the node does not know. The node must have one region. */
  static SampleContents write(StoryNode node, PrintWriter out) throws IOException, InterruptedException {
    SampleContents contents = new SampleContents();
    try (PatientWire wire = new PatientWire(node)) {
      for (Sample sample : samples()) {
        List<String> writes = commands(sample.writes);
        WireReply first = wire.ask(words(writes.getFirst()));
        if (first instanceof WireReply.Failure(String message) && message.startsWith("ERR unknown command")) {
          out.println("the earlier program has no " + words(writes.getFirst())[0]);
          continue;
        }
        succeeded(writes.getFirst(), first);
        for (String write : writes.subList(1, writes.size())) succeeded(write, wire.ask(words(write)));
        for (String read : commands(sample.reads))
          contents.reads.add(new Read(read, succeeded(read, wire.ask(words(read)))));
      }
    }
    return contents;
  }

  void expectAt(StoryNode node) throws IOException, InterruptedException {
    try (PatientWire wire = new PatientWire(node)) {
      for (Read read : reads) {
        String reply = wire.ask(words(read.command)).toString();
        if (!reply.equals(read.reply))
          throw new TrialFailed("%s answers %.40s with %.200s, and the earlier program with %.200s".formatted(node,
              read.command, reply, read.reply));
      }
    }
  }

  private static List<String> commands(String text) { return List.of(text.split("\\|", -1)); }

  private static String[] words(String command) { return command.split(" ", -1); }

  private static String succeeded(String command, WireReply reply) {
    if (reply instanceof WireReply.Failure(String message))
      throw new TrialFailed("%.40s: %s".formatted(command, message));
    return reply.toString();
  }
}
