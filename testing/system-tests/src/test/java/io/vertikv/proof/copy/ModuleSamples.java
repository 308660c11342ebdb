package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Time series and sketches that any server can be given in steps, and the reads that show them. After each step the
 * rules have open buckets, which the next step continues and closes.
 */
final class ModuleSamples {
  private static final List<String> AGGREGATIONS = List.of("avg", "sum", "min", "max", "range", "count", "first",
      "last", "std.p", "std.s", "var.p", "var.s", "twa", "countnan", "countall");
  private static final int SAMPLES_PER_STEP = 310;
  private static final int INTERVAL_MILLIS = 7;

  private ModuleSamples() {}

  private static Stream<String> series() {
    return Stream.concat(Stream.of("packed", "plain", "brief", "empty", "daily"),
        AGGREGATIONS.stream().map(name -> "packed:" + name));
  }

  private static List<String> creation() {
    List<String> lines = new ArrayList<>(List.of(
        "TS.CREATE packed CHUNK_SIZE 128 DUPLICATE_POLICY SUM LABELS kind raw room hall",
        "TS.CREATE plain ENCODING UNCOMPRESSED CHUNK_SIZE 512 DUPLICATE_POLICY LAST IGNORE 3 0.5 LABELS kind raw",
        "TS.CREATE brief RETENTION 500 LABELS kind raw room cellar", "TS.CREATE empty",
        "TS.CREATE daily RETENTION 2000",
        "TS.CREATERULE plain daily AGGREGATION max 400 30", "CMS.INITBYDIM counts 200 3",
        "TOPK.RESERVE top 3 400 3 0.9", "TDIGEST.CREATE digest COMPRESSION 100"));
    for (String name : AGGREGATIONS) {
      lines.add("TS.CREATE packed:" + name + " CHUNK_SIZE 128 LABELS kind " + name);
      lines.add("TS.CREATERULE packed packed:" + name + " AGGREGATION " + name + " 250");
    }
    return lines;
  }

  /** @param step from 0, in order */
  static void write(LocalServer server, int step) throws IOException {
    List<String> lines = new ArrayList<>(step == 0 ? creation() : List.of());
    int first = step * SAMPLES_PER_STEP;
    for (String key : List.of("packed", "plain", "brief"))
      lines.add("TS.MADD "
          + each(first, SAMPLES_PER_STEP, n -> key + " " + n * INTERVAL_MILLIS + " " + n * n % 97 / 4.0));
    // Late, in a closed bucket of the first step.
    lines.add("TS.ADD packed " + (300 + step) + " 1000");
    lines.add("TS.DEL plain " + 50 * step + " " + (50 * step + 20));
    lines.add("CMS.INCRBY counts " + each(step, 30, n -> "item" + n + " " + (n + 1)));
    lines.add("TOPK.INCRBY top " + each(step, 5, n -> "item" + n + " " + (1 << n)));
    lines.add("TDIGEST.ADD digest " + each(8 * step, 8, n -> "" + n * n % 101));
    for (WireReply reply : ask(server, lines))
      if (reply.toString().contains("Failure")) throw new AssertionError("step " + step + ": " + reply);
  }

  private static String each(int first, int count, IntFunction<String> words) {
    return IntStream.range(first, first + count).mapToObj(words).collect(Collectors.joining(" "));
  }

  static void assertSame(LocalServer expected, LocalServer actual) throws IOException {
    List<String> reads = new ArrayList<>(List.of("TS.MRANGE - + LATEST WITHLABELS FILTER kind=(raw,avg,twa)",
        "CMS.INFO counts", "CMS.QUERY counts " + each(0, 40, n -> "item" + n), "TOPK.INFO top",
        "TOPK.LIST top WITHCOUNT", "TDIGEST.QUANTILE digest 0 0.25 0.5 0.9 1", "TDIGEST.RANK digest 10 50 200"));
    series().forEach(key -> reads.addAll(List.of("TS.RANGE " + key + " - + LATEST", "TS.INFO " + key)));
    List<WireReply> one = ask(expected, reads);
    List<WireReply> other = ask(actual, reads);
    for (int i = 0; i < reads.size(); i++) {
      if (one.get(i) instanceof WireReply.Failure(String message))
        throw new AssertionError(reads.get(i) + ": " + message);
      assertEquals(comparable(one.get(i)), comparable(other.get(i)), reads.get(i));
    }
  }

  private static List<Object> comparable(WireReply reply) {
    List<WireReply> items = WireReply.items(reply);
    List<Object> kept = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      String name = i > 0 && items.get(i - 1) instanceof WireReply.Text(String text) ? text : "";
      // Redis reverses the order of the rules whenever it loads a file.
      if (name.equals("rules")) kept.add(Set.copyOf(WireReply.items(items.get(i))));
      // These depend on each server's chunks, which may also hold samples beyond the retention.
      else if (!name.matches("totalSamples|memoryUsage|chunkCount")) kept.add(items.get(i));
    }
    return kept;
  }

  private static List<WireReply> ask(LocalServer server, List<String> lines) throws IOException {
    List<WireReply> replies = new ArrayList<>();
    try (RespWire wire = server.login().connect(server.port())) {
      for (String line : lines) replies.add(wire.ask(line.split(" ", -1)));
    }
    return replies;
  }
}
