package io.vertikv.proof.check.search;

import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients store a fixed set of texts, and then ask any node for pages of their ranking. Each page must be that of
 * BM25 over all texts, which is computed here, wherever the regions lie and however they move between a query's rounds.
 */
public final class RankWorkload implements OnlineWorkload {
  private static final int TEXTS = 16;
  private static final int WORDS_PER_TEXT_MAX = 3;
  private static final int PAGE_MAX = 2;
  /** So many pages are checked after the faults, which may leave few answers. */
  private static final int LAST_PAGES = 6;
  /** No two begin with the same two letters. */
  private static final List<String> WORDS = List.of("bread", "soup", "cheese", "wine");
  private static final double SATURATION = 1.2f;
  private static final double LENGTH_SHARE = 0.75;
  private static final double SCORE_ERROR_MAX = 1e-9;
  private static final WireReply TIMED_OUT = new WireReply.Failure("Timeout limit was reached");

  private record Hit(int number, double score) {}

  private final Consumer<String> violation;
  private final List<List<String>> texts = new ArrayList<>();
  /** Each is sent until it is acknowledged. A late repetition changes nothing. */
  private final List<List<String>> writes = new ArrayList<>();
  private long pagesAtEnd = Long.MAX_VALUE;
  private long pages;

  public RankWorkload(Consumer<String> violation, RandomGenerator random) {
    this.violation = violation;
    writes.add(List.of("FT._CREATEIFNX ranked PREFIX 1 ranked: SCHEMA t TEXT NOSTEM n NUMERIC".split(" ")));
    for (int number = 0; number < TEXTS; number++) {
      texts.add(someWords(random).toList());
      writes.add(List.of("HSET", key(number), "t", text(number), "n", Integer.toString(number)));
    }
  }

  private static Stream<String> someWords(RandomGenerator random) {
    return random.ints(1 + random.nextInt(WORDS_PER_TEXT_MAX), 0, WORDS.size()).mapToObj(WORDS::get);
  }

  /** Equal hits are in the order of these names, and so of their numbers. */
  private static String key(int number) {
    return "ranked:" + number;
  }

  private String text(int number) { return String.join(" ", texts.get(number)); }

  @Override
  public int clients() { return 1; }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (isOver()) return null;
    if (writes.isEmpty()) return query(random);
    Question pipeline = null;
    for (List<String> write : writes) {
      pipeline = new Question(write, reply -> {
        if (reply instanceof WireReply.Failure) violation.accept(write + " was answered " + reply);
        writes.remove(write);
      }, _ -> {}).pipelinedWith(pipeline);
    }
    return pipeline;
  }

  private Question query(RandomGenerator random) {
    List<String> words = someWords(random).distinct().toList();
    String query = words.stream().map(word -> random.nextInt(3) == 0 ? word.substring(0, 2) + "*" : word)
        .collect(Collectors.joining("|"));
    List<Hit> ranking = ranking(words);
    int offset = random.nextInt(ranking.size() + 1);
    int count = 1 + random.nextInt(PAGE_MAX);
    List<Hit> page = ranking.stream().skip(offset).limit(count).toList();
    boolean aggregates = random.nextBoolean();
    List<String> command = List.of((aggregates
        ? "FT.AGGREGATE ranked %s VERBATIM ADDSCORES LOAD 2 __key t SORTBY 4 @__score DESC @n ASC LIMIT "
        : "FT.SEARCH ranked %s VERBATIM WITHSCORES RETURN 1 t LIMIT ").formatted(query).concat(offset + " " + count)
        .split(" "));
    return new Question(command, reply -> {
      if (reply.equals(TIMED_OUT)) return;
      if (!(reply instanceof WireReply.Items(List<WireReply> items))
          || WireReply.number(items.getFirst()) != ranking.size()
          || !shows(items.subList(1, items.size()), aggregates, page))
        violation.accept(command + " was answered " + reply + ", but of " + ranking.size() + " the page is " + page);
      pages++;
    }, _ -> {});
  }

  private boolean shows(List<WireReply> items, boolean areRows, List<Hit> page) {
    if (items.size() != (areRows ? 1 : 3) * page.size()) return false;
    for (int i = 0; i < page.size(); i++) {
      Map<String, WireReply> row = SearchReading.pairs(items.get(areRows ? i : 3 * i + 2));
      Hit hit = page.get(i);
      double score = Double.parseDouble(WireReply.text(areRows ? row.get("__score") : items.get(3 * i + 1)));
      if (!WireReply.text(areRows ? row.get("__key") : items.get(3 * i)).equals(key(hit.number()))
          || !WireReply.text(row.get("t")).equals(text(hit.number()))
          || Math.abs(score - hit.score()) > SCORE_ERROR_MAX)
        return false;
    }
    return true;
  }

  private List<Hit> ranking(List<String> words) {
    return IntStream.range(0, TEXTS).mapToObj(number -> new Hit(number, score(texts.get(number), words)))
        .filter(hit -> hit.score() > 0).sorted(Comparator.comparingDouble(Hit::score).reversed()).toList();
  }

  private double score(List<String> text, List<String> words) {
    double meanLength = (double) texts.stream().mapToInt(List::size).sum() / TEXTS;
    double sum = 0;
    for (String word : words) {
      long having = texts.stream().filter(each -> each.contains(word)).count();
      int frequency = Collections.frequency(text, word);
      sum += StrictMath.log(1 + (TEXTS - having + 0.5) / (having + 0.5)) * frequency * (SATURATION + 1)
          / (frequency + SATURATION * (1 - LENGTH_SHARE + LENGTH_SHARE * text.size() / meanLength));
    }
    return sum;
  }

  @Override
  public void stop() { pagesAtEnd = Math.min(pagesAtEnd, pages + LAST_PAGES); }

  @Override
  public boolean isOver() { return pages >= pagesAtEnd; }

  @Override
  public String summary() { return "ranks: %,d pages checked, %d writes left".formatted(pages, writes.size()); }
}
