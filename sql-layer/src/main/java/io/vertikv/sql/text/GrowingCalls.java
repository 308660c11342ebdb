package io.vertikv.sql.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Some of the engine's functions join many values in one step, which could fill the heap. Their arguments are counted first. */
final class GrowingCalls {
  private static final Set<String> AGGREGATES = Set.of("STRING_AGG", "LISTAGG", "GROUP_CONCAT", "JSON_ARRAYAGG",
      "JSON_OBJECTAGG");
  private static final Set<String> OF_ONE_ROW = Set.of("JSON_ARRAY", "JSON_OBJECT");
  private static final Set<String> BEFORE_VALUE = Set.of("distinct", "all");

  private GrowingCalls() {}

  /** @param function in upper case */
  static boolean includes(String function) {
    return AGGREGATES.contains(function) || OF_ONE_ROW.contains(function);
  }

  static List<SqlToken> counted(String function, List<SqlToken> arguments) {
    boolean aggregates = AGGREGATES.contains(function);
    int end = Stream.of("order by", "separator", "absent on", "null on", "on overflow", "with unique", "without unique")
        .mapToInt(words -> Tokens.find(arguments, 0, words.split(" "))).min().orElseThrow();
    // An aggregate's second argument is a separator, which the engine wants as it is.
    if (aggregates) end = Math.min(end, Tokens.find(arguments, 0, ","));
    if (end == 0) return arguments;
    List<SqlToken> out = new ArrayList<>();
    for (List<SqlToken> argument : Tokens.split(arguments.subList(0, end), ",")) {
      int start = Tokens.at(argument, 0).isOneOf(BEFORE_VALUE) ? 1 : 0;
      if (function.startsWith("JSON_OBJECT")) {
        int colon = Tokens.find(argument, 0, ":");
        start = 1 + (colon < argument.size() ? colon : Tokens.find(argument, 1, "value"));
      }
      if (start >= argument.size()) throw SqlLexer.syntaxErrorAt(function);
      out.addAll(Tokens.template((out.isEmpty() ? "" : ", ") + (aggregates ? "$1 aggregated($2)" : "$1 joined($2)"),
          argument.subList(0, start), argument.subList(start, argument.size())));
    }
    out.addAll(arguments.subList(end, arguments.size()));
    return out;
  }
}
