package io.vertikv.sql.h2;

import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.GroupCall;
import io.vertikv.sql.plan.Inputs;
import io.vertikv.sql.plan.JoinedRows;
import io.vertikv.sql.plan.Predicates;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.plan.SortTerm;
import io.vertikv.sql.plan.Term;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes a block as H2's SELECT. No text of a client is in it: tables and columns have numbers, and terms are {@link BlockCalls}. */
final class BlockText {
  private final H2Block block;
  private final SelectBlock select;
  private final List<String> outputs = new ArrayList<>();
  private final Map<Term, Integer> positions = new HashMap<>();

  BlockText(H2Block block, SelectBlock select) {
    this.block = block;
    this.select = select;
  }

  String write(JoinedRows input) {
    for (Term term : select.outputs()) positions.putIfAbsent(term, output(opaque(term)));
    for (GroupCall call : select.calls()) output(call(call));
    SelectBlock.Arrangement arrangement = select.arrangement();
    Function<Term, String> key = term -> "o" + positions.computeIfAbsent(term, _ -> output(opaque(term)));
    String distinct = list("distinct on (", arrangement.distinct(), key, ") ");
    Set<Term> sorted = new HashSet<>();
    String order = order(arrangement.order().stream().filter(each -> sorted.add(each.term())).toList(), key);
    if (outputs.isEmpty()) output(select.isGrouped() ? "count(*)" : "0");
    StringBuilder sql = new StringBuilder("select ").append(distinct).append(String.join(", ", outputs))
        .append(" from t0");
    for (int i = 1; i < input.sources().size(); i++) {
      List<Term> on = input.sources().get(i).on();
      sql.append(on == null
          ? " cross join t" + i
          : " left join t" + i + " on "
              + condition(on, block.tablesOf(Inputs.of(on).and(input.sources().get(i).source().inputs()))));
    }
    Map<BitSet, List<Term>> where = input.where().stream().collect(Collectors.groupingBy(
        term -> block.tablesOf(term.inputs().isVolatile() ? Inputs.of(input.variables()) : term.inputs()),
        LinkedHashMap::new, Collectors.toList()));
    // Without a condition, H2 takes a count or an end from the table, and ignores FILTER.
    if (where.isEmpty() && select.calls().stream().anyMatch(call -> !call.filter().equals(Term.Constant.TRUE)))
      where.put(new BitSet(), List.of());
    if (!where.isEmpty())
      sql.append(where.entrySet().stream().map(each -> condition(each.getValue(), each.getKey()))
          .collect(Collectors.joining(" and ", " where ", "")));
    if (select.isGrouped()) sql.append(list(" group by ", select.outputs(), key, ""));
    sql.append(order);
    if (arrangement.isLimited())
      sql.append(" offset ?2 rows fetch first ?3 rows ").append(arrangement.withTies() ? "with ties" : "only");
    return sql.toString();
  }

  /** After {@link #write}: the positions of the outputs by which rows are grouped or distinct. */
  int[] keys() {
    return (select.isGrouped() ? select.outputs() : select.arrangement().distinct()).stream().mapToInt(positions::get)
        .toArray();
  }

  private int output(String value) {
    outputs.add(value + " o" + outputs.size());
    return outputs.size() - 1;
  }

  private static <T> String list(String before, List<T> items, Function<T, String> text, String after) {
    return items.isEmpty() ? "" : items.stream().map(text).collect(Collectors.joining(", ", before, after));
  }

  private static String order(List<SortTerm> order, Function<Term, String> key) {
    return list(" order by ", order, each -> key.apply(each.term()) + (each.descending() ? " desc" : "")
        + (each.nullsFirst() ? " nulls first" : " nulls last"), "");
  }

  private String condition(List<Term> conjuncts, BitSet tables) {
    return "holds(?1, " + block.condition(Predicates.and(conjuncts), tables)
        + tables.stream().mapToObj(table -> ", t" + table + ".r").collect(Collectors.joining()) + ")";
  }

  /** A column is named, so that H2 can take its order or its ends from an index. */
  private String opaque(Term term) {
    String column = block.columnOf(term.bare());
    return column != null ? column : "opaque(?1, " + block.computation(term) + ")";
  }

  private String measure(Term term) { return "measure(?1, " + block.computation(term) + ")"; }

  private String call(GroupCall call) {
    String text = !block.gathers(call)
        ? ofEngine(call.call(), call.distinct())
        : "gather(measure(?1, " + block.gathering(call) + "))";
    if (!call.filter().equals(Term.Constant.TRUE))
      text += " filter (where holds(?1, " + block.computation(call.filter()) + "))";
    if (call.over() == null) return text;
    return text + call.counting() + " over (" + window(call.over(), call.call().name()) + ")";
  }

  private String ofEngine(Applied call, boolean distinct) {
    StringJoiner text = new StringJoiner(", ", call.name() + (distinct ? "(distinct " : "("), ")");
    for (int i = 0; i < call.arguments().size(); i++)
      text.add((i == 1 && !call.name().equals("nth_value")) || call.name().equals("ntile")
          ? measure(call.argument(i))
          : opaque(call.argument(i)));
    return call.name().equals("count") && call.arguments().isEmpty() ? "count(*)" : text.toString();
  }

  private String window(GroupCall.Window window, String function) {
    boolean ignoresFrame = function.matches("row_number|.*rank|cume_dist|ntile|lag|lead");
    String frame = ignoresFrame
        ? ""
        : window.frame().replace("?", "%s").formatted(window.offsets().stream().map(this::measure).toArray());
    // H2 wants an order for some functions and frames. By a constant, all rows are peers.
    List<SortTerm> order = window.order().isEmpty() && (ignoresFrame || !frame.isEmpty())
        ? List.of(new SortTerm(Term.Constant.TRUE, false, false))
        : window.order();
    boolean measures = frame.startsWith("range") && !window.offsets().isEmpty();
    return list("partition by ", window.partition(), this::opaque, "")
        + order(order, measures ? this::measure : this::opaque) + " " + frame;
  }
}
