package io.vertikv.sql.function.array;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.type.EnumType;
import io.vertikv.sql.type.EnumValue;
import io.vertikv.sql.type.ListText;
import java.util.List;
import java.util.function.Function;

/** The functions that list the values of an enum type. They need only the type of an argument, which may be null. */
public final class EnumFunctions {
  private EnumFunctions() {}

  public static void register(FunctionTable table) {
    table.add("enum_first(anyenum) anyenum nullable stable", call -> end(call, List::getFirst));
    table.add("enum_last(anyenum) anyenum nullable stable", call -> end(call, List::getLast));
    table.add("enum_range(anyenum) anyenum[] nullable stable", call -> range(call, null, null));
    table.add("enum_range(anyenum, anyenum) anyenum[] nullable stable",
        call -> range(call, call.get(0, EnumValue.class), call.get(1, EnumValue.class)));
  }

  private static EnumValue end(CallArguments call, Function<List<EnumValue>, EnumValue> choice) {
    EnumType type = call.type(0).enumType();
    if (type.labels().values().isEmpty())
      throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE.error("enum " + type.sqlName() + " contains no values");
    return type.usable(choice.apply(type.labels().values()));
  }

  /** Both ends are included, and null leaves an end open. */
  private static List<Object> range(CallArguments call, EnumValue first, EnumValue last) {
    EnumType type = call.type(0).enumType();
    return ListText.collect(type.labels().values().stream()
        .filter(each -> (first == null || each.compareTo(first) >= 0) && (last == null || each.compareTo(last) <= 0))
        .map(type::usable));
  }
}
