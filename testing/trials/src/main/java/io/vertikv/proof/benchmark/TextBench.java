package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.ParallelClients;
import io.vertikv.proof.search.SearchWire;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** One client queries WordNet's definitions for a word: in one turn alone, and in the next with a write before each query. */
final class TextBench {
  static final List<String> FILES = List.of("data.noun", "data.verb", "data.adj", "data.adv");
  private static final String INDEX = "definitions";
  private static final String SEPARATOR = " | ";
  /** No stop word is so long. */
  private static final Pattern WORD = Pattern.compile("(?<= )[a-z]{6,}(?= )");
  private static final int QUERIES = 5_000;
  private static final int LOADING_CLIENTS = 8;

  private final Contender node;
  private final List<String> definitions;
  private final List<String> words;
  private final Random random = new Random(1);
  private int writes;

  /** @param countMax of the definitions */
  TextBench(Contender node, Path folder, int countMax) throws IOException {
    this.node = node;
    List<String> lines = new ArrayList<>();
    for (String file : FILES) lines.addAll(Files.readAllLines(folder.resolve(file), StandardCharsets.ISO_8859_1));
    definitions = lines.stream().filter(line -> line.contains(SEPARATOR))
        .map(line -> line.substring(line.indexOf(SEPARATOR) + SEPARATOR.length()).strip()).limit(countMax).toList();
    List<String> all = definitions.stream().flatMap(text -> WORD.matcher(text).results()).map(MatchResult::group)
        .toList();
    if (all.isEmpty()) throw new TrialFailed(folder + " has no definitions of WordNet");
    words = random.ints(QUERIES, 0, all.size()).mapToObj(all::get).toList();
  }

  void measure(TimedTurns turns, RatioReport report) throws IOException, InterruptedException {
    node.ask("FT.CREATE", INDEX, "PREFIX", "1", INDEX + ":", "SCHEMA", "text", "TEXT");
    new ParallelClients(node.port(), node.login(), LOADING_CLIENTS).send(0, definitions.size(),
        number -> write(number, ""));
    try (RespWire wire = node.login().connect(node.port())) {
      SearchWire.awaitDocuments(wire, INDEX, definitions.size());
    }
    report.note(String.format(Locale.ROOT, "%,d definitions; each query returns the best ten for one word",
        definitions.size()));
    turn(turns.warmUpSeconds(), this::query);
    turn(turns.warmUpSeconds(), this::writeAndQuery);
    List<Figure> alone = new ArrayList<>();
    List<Figure> alternating = new ArrayList<>();
    for (int round = 0; round < turns.rounds(); round++) {
      alone.add(turn(turns.seconds(), this::query));
      report.progress("text queries alone", alone.getLast());
      alternating.add(turn(turns.seconds(), this::writeAndQuery));
      report.progress("pairs of a write and a text query", alternating.getLast());
    }
    Figure baseline = TimedTurns.median(alone);
    report.judge("pairs of a write and a text query a second", RatioReport.ALTERNATING,
        TimedTurns.median(alternating),
        new Figure("queries alone", baseline.value(), baseline.cpuMicros()));
  }

  private Figure turn(double seconds, TimedTurns.Request request) throws InterruptedException {
    TimedTurns.awaitIdle(node);
    return TimedTurns.rate(node, 1, seconds, request);
  }

  private List<String> write(int number, String suffix) {
    return List.of("HSET", INDEX + ":" + number, "text", definitions.get(number) + suffix);
  }

  /** Each write changes the indexed text, and keeps the words that are sought. */
  private void writeAndQuery(RespWire wire, int number) throws IOException {
    SearchWire.ask(wire, write(random.nextInt(definitions.size()), " revision" + writes++));
    query(wire, number);
  }

  private void query(RespWire wire, int number) throws IOException {
    String word = words.get(number % words.size());
    if (SearchWire.total(SearchWire.ask(wire, List.of("FT.SEARCH", INDEX, word))) == 0)
      throw new TrialFailed("no definition with the word " + word + " is found");
  }
}
