package io.vertikv.search.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.series.Label;
import io.vertikv.redis.series.SeriesArgs;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Execution;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions of a query on the labels of a series. Immutable. */
final class LabelFilter {
  private static final int TAGS_MAX = 16_384;
  /** So many tags take as long to compare as a row takes to read. */
  private static final int TAGS_PER_ROW = 16;
  private static final CommandError MALFORMED = SeriesArgs.error("failed parsing labels");
  private static final CommandError NO_MATCHER = SeriesArgs.error("please provide at least one matcher");
  private static final CommandError TOO_MANY = SeriesArgs.error(
      "a filter is limited to " + TAGS_MAX + " conditions and values");

  /**
   * A series must have one of the tags, or none of them.
   *
   * @param isMatcher true for {@code name=value} and {@code name=(value,...)}, of which a query needs one
   */
  private record Condition(Set<Bytes> tags, boolean isWanted, boolean isMatcher) {
    boolean holdsFor(Set<Bytes> ofSeries) {
      boolean hasOne = tags.size() < ofSeries.size()
          ? tags.stream().anyMatch(ofSeries::contains)
          : ofSeries.stream().anyMatch(tags::contains);
      return hasOne == isWanted;
    }

    Clause clause() {
      Clause any = anyOf(List.copyOf(tags));
      return isWanted ? any : new Clause.Not(any);
    }
  }

  private final List<Condition> conditions = new ArrayList<>();
  private int tagCount;

  /** Of the arguments from {@code from} to before {@code end}. */
  LabelFilter(Args args, int from, int end) {
    for (int at = from; at < end; at++) {
      byte[] word = args.bytes(at);
      conditions.add(condition(new String(word, 0, Letters.endOf(word), StandardCharsets.ISO_8859_1)));
    }
    if (conditions.stream().noneMatch(Condition::isMatcher)) throw NO_MATCHER;
  }

  /** As in Redis, each character of the operator divides the word, and pieces after the second are ignored. */
  private Condition condition(String word) {
    String operator = Stream.of("!=(", "!=", "=(", "=").filter(word::contains).findFirst()
        .orElseThrow(() -> MALFORMED);
    StringTokenizer pieces = new StringTokenizer(word, operator);
    if (!pieces.hasMoreTokens()) throw MALFORMED;
    String name = pieces.nextToken();
    String value = pieces.hasMoreTokens() ? pieces.nextToken() : "";
    boolean isEquality = operator.startsWith("=");
    if (operator.endsWith("(")) return new Condition(tags(name, listed(value)), isEquality, isEquality);
    // "name=" asks for the series without the label, and "name!=" for those with it.
    boolean hasValue = !value.isEmpty();
    return new Condition(tags(name, List.of(value)), isEquality == hasValue, isEquality && hasValue);
  }

  /** @param list what follows the opening parenthesis */
  private static List<String> listed(String list) {
    if (!list.endsWith(")")) throw MALFORMED;
    if (list.length() == 1) return List.of();
    List<String> values = List.of(list.substring(0, list.length() - 1).split(",", TAGS_MAX + 1));
    if (values.contains("")) throw MALFORMED;
    return values;
  }

  private Set<Bytes> tags(String name, List<String> values) {
    tagCount += Math.max(1, values.size());
    if (tagCount > TAGS_MAX) throw TOO_MANY;
    LabelIndex.Tags ofName = new LabelIndex.Tags(name.getBytes(StandardCharsets.ISO_8859_1));
    return values.stream().map(value -> ofName.of(value.getBytes(StandardCharsets.ISO_8859_1)))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static Clause anyOf(List<Bytes> tags) { return new Clause.Tags(0, tags, List.of()); }

  /** Finds all series that match in the {@link LabelIndex}, and perhaps others. */
  SearchQuery candidates() {
    Clause all = new Clause.And(conditions.stream().map(Condition::clause).toList(), null);
    return new SearchQuery(new Clause.Or(List.of(all, anyOf(List.of(LabelIndex.MANY_LABELS)))), null, List.of(),
        ScoreFormula.NONE);
  }

  boolean matches(List<Label> labels, Execution work) {
    work.spend((labels.size() + tagCount) / TAGS_PER_ROW);
    Set<Bytes> ofSeries = LabelIndex.tags(labels);
    return conditions.stream().allMatch(condition -> condition.holdsFor(ofSeries));
  }
}
