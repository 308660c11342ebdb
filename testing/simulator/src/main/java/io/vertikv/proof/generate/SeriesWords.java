package io.vertikv.proof.generate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The arguments of one command on time series. Timestamps rise with the generator's progress, so that most samples are
 * appended, and the others are late or duplicates. No command takes its timestamp from a server's clock.
 */
final class SeriesWords {
  static final List<String> KEYS = List.of("r1", "r2", "r3", "r4");
  /** Of the samples of an opening, which are all before this time. */
  private static final int START_MILLIS = 400;
  private static final int MILLIS_PER_COMMAND = 6;
  private static final List<String> AGGREGATIONS = List.of("avg", "sum", "min", "MAX", "range", "count", "first",
      "last", "std.p", "std.s", "var.p", "var.s", "twa", "countnan", "countall");
  private static final List<String> POLICIES = List.of("BLOCK", "FIRST", "LAST", "last", "MIN", "MAX", "SUM");
  /** As a timestamp, it would make a range with EMPTY endless. */
  private static final String LARGEST = Long.toString(Long.MAX_VALUE);

  private final WordGenerator draw;
  private final List<String> words = new ArrayList<>();
  /** So many words at the start are never spoiled. */
  private int fixed;

  SeriesWords(WordGenerator draw) { this.draw = draw; }

  /** One list in twenty is spoiled. */
  List<String> drawn() {
    List<String> spoiled = new ArrayList<>(words);
    draw.perhapsSpoil(spoiled, fixed);
    return spoiled.contains(LARGEST) ? words : spoiled;
  }

  List<String> unspoiled() { return words; }

  SeriesWords add(String... more) {
    Collections.addAll(words, more);
    return this;
  }

  private void perhaps(double chance, String... more) {
    if (draw.chance(chance)) add(more);
  }

  /** The first key is never spoiled: Redis would take an option in its place for the key and for the option. */
  SeriesWords key() {
    fixed = 1;
    return draw.chance(0.88) ? usualKey() : add(draw.own(draw.anyKey()));
  }

  SeriesWords usualKey() { return add(draw.own(draw.chance(0.4) ? KEYS.getFirst() : draw.oneOf(KEYS))); }

  private int now() { return START_MILLIS + MILLIS_PER_COMMAND * draw.progress(); }

  private String past() { return Integer.toString(draw.chance(0.5) ? draw.number(now()) : now() - draw.number(60)); }

  private String timestamp() {
    return draw.seldom(List.of("0", "-1", "x", "1.5"), draw.chance(0.65) ? "" + (now() + draw.number(4)) : past());
  }

  private String value() {
    if (draw.chance(0.04)) return draw.oneOf("nan", "NaN", "inf", "x", "", "1e300", "-0", "1e-7", "123456789012345678");
    return draw.chance(0.7) ? draw.between(-5, 20) : draw.oneOf("0.1", "2.5", "-0.3", "1e3", "19.99");
  }

  SeriesWords sample() { return key().add(timestamp(), value()); }

  SeriesWords samples() {
    for (int left = 1 + draw.number(4); left > 0; left--) sample();
    return this;
  }

  /** Enough for several chunks of any size, with gaps that leave buckets empty. */
  SeriesWords history(String key) {
    for (int at = draw.number(20); at < START_MILLIS; at += draw.chance(0.03) ? 40 : 1 + draw.number(2))
      add(draw.own(key), "" + at, draw.chance(0.5) ? draw.between(-5, 20) : "0." + draw.number(1_000));
    return this;
  }

  SeriesWords increment() {
    key().add(value(), "TIMESTAMP", draw.seldom(List.of("x", "1.5"), draw.chance(0.8) ? "" + now() : past()));
    fixed = words.size();
    return this;
  }

  /** @param chance of each option */
  SeriesWords settings(double chance) {
    perhaps(chance, "RETENTION", draw.seldom(List.of("-1", "x"), draw.oneOf("0", "0", "150", "500")));
    perhaps(chance, "ENCODING", draw.seldom(List.of("x"), draw.oneOf("COMPRESSED", "uncompressed")));
    return changeableSettings(chance);
  }

  /** The retention only falls: which of the samples beyond it would come back depends on each server's chunks. */
  SeriesWords changes() {
    perhaps(0.15, "RETENTION", draw.seldom(List.of("-1", "x"), "150"));
    return changeableSettings(0.4);
  }

  private SeriesWords changeableSettings(double chance) {
    perhaps(chance, "CHUNK_SIZE", draw.seldom(List.of("0", "50", "1048584", "x"), draw.oneOf("48", "128", "4096")));
    perhaps(2 * chance, "DUPLICATE_POLICY", draw.seldom(List.of("x"), draw.oneOf(POLICIES)));
    perhaps(chance / 2, "IGNORE", draw.seldom(List.of("-1", "x"), "20"), draw.seldom(List.of("-1", "x"), "5"));
    return draw.chance(2 * chance) ? labels() : this;
  }

  SeriesWords labels() {
    add("LABELS");
    for (String label : List.of("kind", "room", "unit"))
      perhaps(0.75, label, draw.seldom(List.of("", "a b", "(a)"), draw.oneOf("a", "a", "b", "c")));
    return this;
  }

  SeriesWords onDuplicate() {
    perhaps(0.3, "ON_DUPLICATE", draw.seldom(List.of("x"), draw.oneOf(POLICIES)));
    return this;
  }

  SeriesWords rule() {
    add("AGGREGATION", draw.seldom(List.of("x", "min,max"), draw.oneOf(AGGREGATIONS)), bucket());
    perhaps(0.3, draw.seldom(List.of("-1", "x"), draw.between(0, 70)));
    return this;
  }

  private String bucket() { return draw.seldom(List.of("0", "-1", "x"), draw.oneOf("10", "25", "25", "64", "1000")); }

  SeriesWords shortInterval() {
    int from = Integer.parseInt(past());
    return add(draw.seldom(List.of("-", "-1", "x"), "" + from),
        draw.seldom(List.of("+", "x"), "" + (from + draw.number(50))));
  }

  SeriesWords latest() {
    perhaps(0.3, "LATEST");
    return this;
  }

  SeriesWords range() {
    int from = draw.number(now());
    add(draw.seldom(List.of("-1", "x"), draw.chance(0.4) ? "-" : "" + from));
    add(draw.seldom(List.of("0", "x"), draw.chance(0.4) ? "+" : "" + (from + draw.number(200)))).latest();
    if (draw.chance(0.1))
      add("FILTER_BY_TS").add(Stream.generate(this::past).limit(1 + draw.number(12)).toArray(String[]::new));
    perhaps(0.15, "FILTER_BY_VALUE", draw.between(-6, 5), draw.seldom(List.of("x", "inf"), draw.between(0, 20)));
    perhaps(0.35, "COUNT", draw.seldom(List.of("0", "-1", "x"), draw.between(1, 12)));
    return draw.chance(0.7) ? aggregation() : this;
  }

  private SeriesWords aggregation() {
    perhaps(0.25, "ALIGN", draw.chance(0.5) ? draw.oneOf("-", "+", "start", "END") : draw.between(-1, 70));
    String names = draw.oneOf(AGGREGATIONS) + (draw.chance(0.15) ? "," + draw.oneOf(AGGREGATIONS) : "");
    add("AGGREGATION", draw.seldom(List.of("x", "min,"), names), bucket());
    perhaps(0.25, "BUCKETTIMESTAMP", draw.seldom(List.of("x"), draw.oneOf("-", "+", "~", "start", "end", "mid")));
    perhaps(0.3, "EMPTY");
    return this;
  }

  SeriesWords shownLabels() {
    if (draw.chance(0.3)) add("WITHLABELS");
    else perhaps(0.3, "SELECTED_LABELS", "room", draw.oneOf("kind", "none"));
    return this;
  }

  SeriesWords filter() {
    add(draw.seldom(List.of("kind!=a", "kind", "kind=(a"), draw.oneOf("kind=a", "room=(a,b,c)", "unit=(a,b)")));
    perhaps(0.4, draw.oneOf("room=a", "room!=b", "unit=", "unit!=", "kind!=(b,c)", "kind=()", "none="));
    return this;
  }

  SeriesWords grouping() {
    perhaps(0.4, "GROUPBY", draw.oneOf("kind", "room", "none"), "REDUCE", draw.oneOf(AGGREGATIONS));
    return this;
  }
}
