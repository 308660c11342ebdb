package io.vertikv.proof.sql;

import io.vertikv.sql.function.array.ArrayFunctions;
import io.vertikv.sql.function.array.EnumFunctions;
import io.vertikv.sql.function.json.JsonFunctions;
import io.vertikv.sql.function.number.NumberFunctions;
import io.vertikv.sql.function.text.TextFunctions;
import io.vertikv.sql.function.time.TimeFunctions;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Derives rules of the {@link DiffGrammar} from the signatures of the built-in functions and casts, so that a new one is tested too. */
final class DiffCalls {
  private static final String HINT = "for ";

  private final Map<String, List<String>> rules;
  private final List<String> types;
  private final List<Pattern> hints;
  private final FunctionTable table = new FunctionTable();

  DiffCalls(Map<String, List<String>> rules) {
    this.rules = rules;
    types = rules.get("type");
    hints = rules.keySet().stream().filter(name -> name.startsWith(HINT)).map(Pattern::compile).toList();
    // The other functions tell of the server or the session.
    NumberFunctions.addTo(table);
    TextFunctions.addTo(table);
    TimeFunctions.addTo(table);
    JsonFunctions.register(table);
    ArrayFunctions.register(table);
    EnumFunctions.register(table);
  }

  void addRules() {
    for (SqlFunction function : table.all()) {
      if (function.volatility() == SqlFunction.Volatility.VOLATILE || rules.get("not called").contains(function.name()))
        continue;
      for (int count = function.parameters().size();; count--) {
        addCall(function, count);
        if (count == 0 || function.parameters().get(count - 1).byDefault() == null) break;
      }
    }
    for (String type : types) {
      add("name of " + type, type.equals("char") ? "\"char\"" : type.startsWith("_") ? type.substring(1) + "[]" : type);
      add("like " + type, type);
      add("bare " + type,
          type.matches("int.") ? "(«int4»)" : type.matches("float.|numeric") ? "(«numeric»)" : "«typed»");
      add("making " + type, "«T==" + type + "»«typed»");
    }
    for (PgType from : PgType.values()) for (PgType to : PgType.values()) addCast(from, to);
    add("edge columns", rules.get("stored").stream().map(type -> "c_" + type + " «name of " + type + "»")
        .collect(Collectors.joining(", ")));
    add("edge values",
        rules.get("stored").stream().map(type -> "«T==" + type + "»«cell»").collect(Collectors.joining(", ")));
    for (String type : types) add("column " + type, rules.get("stored").contains(type) ? "c_" + type : "«typed»");
  }

  private void addCast(PgType from, PgType to) {
    FunctionTable.Conversion cast = table.cast(from, to);
    if (cast == null || !types.containsAll(List.of(from.catalogName(), to.catalogName()))) return;
    add("cast", "«T==" + from.catalogName() + "»(«exact»)::«name of " + to.catalogName() + "»");
    if (cast.coercion() == FunctionTable.Coercion.IMPLICIT) add("like " + to.catalogName(), from.catalogName());
  }

  private void addCall(SqlFunction function, int count) {
    List<String> arguments = new ArrayList<>();
    for (int i = 0; i < count; i++) arguments.add(argument(function, i));
    if (function.variadic()) arguments.add(arguments.getLast());
    String name = function.name();
    String start = "«E=element»\"" + name + "\"(";
    String list = String.join(", ", arguments);
    switch (function.kind()) {
      case SCALAR -> {
        String call = Character.isLetter(name.charAt(0))
            ? start + list + ")"
            : "«E=element»(" + (count == 2 ? arguments.getFirst() + " " : "") + name + " " + arguments.getLast() + ")";
        add("scalar call", call);
        add("making " + name(function.result()), call);
      }
      case SET -> add("set call", start + list + ")");
      case AGGREGATE -> add("open aggregate", start + list);
      case ORDERED_AGGREGATE ->
        add("ordered call", start + String.join(", ", arguments.subList(0, count - 1)) + ") within group (order by "
            + arguments.getLast() + "«direction»)");
    }
  }

  private String argument(SqlFunction function, int index) {
    ColumnType declared = function.parameters().get(index).type();
    String type = name(declared);
    for (Pattern hint : hints)
      if (hint.matcher(HINT + function.name() + " " + (index + 1) + " " + type).matches()) {
        String rule = "hint " + hints.indexOf(hint);
        rules.put(rule, rules.get(hint.pattern()));
        return "«?" + rule + "»::«name of " + type + "»";
      }
    return switch (declared.element()) {
      case ANY, ANYNONARRAY -> "«T=type»«known @A»";
      case ANYELEMENT, ANYCOMPATIBLE ->
        (declared.array() ? "«T==_@E»" : "«T==@E»") + (index == 0 ? "«known @A»" : "«@A»");
      case ANYENUM -> "«T==mood»" + (index == 0 ? "«known @A»" : "«@A»");
      case RECORD -> "row(«T=type»«exact», «T=type»«exact»)";
      default -> types.contains(type)
          ? "«T==" + type + (index == 0 && rules.get("ambiguous").contains(function.name()) ? "»«known @A»" : "»«@A»")
          : "null::" + declared.sqlName();
    };
  }

  private static String name(ColumnType type) { return (type.array() ? "_" : "") + type.element().catalogName(); }

  private void add(String rule, String choice) { rules.computeIfAbsent(rule, _ -> new ArrayList<>()).add(choice); }
}
