package io.vertikv.sql.session;

import io.vertikv.sql.function.array.ArrayFunctions;
import io.vertikv.sql.function.array.EnumFunctions;
import io.vertikv.sql.function.json.JsonFunctions;
import io.vertikv.sql.function.number.NumberFunctions;
import io.vertikv.sql.function.text.TextFunctions;
import io.vertikv.sql.function.time.TimeFunctions;
import io.vertikv.sql.h2.H2Functions;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.system.SystemTables;
import io.vertikv.sql.table.Sequences;

/** Assembles the functions of all packages. */
public final class BuiltIns {
  public static final FunctionTable FUNCTIONS = functions();

  private BuiltIns() {}

  private static FunctionTable functions() {
    FunctionTable table = new FunctionTable();
    NumberFunctions.addTo(table);
    TextFunctions.addTo(table);

    TimeFunctions.addTo(table);

    JsonFunctions.register(table);
    ArrayFunctions.register(table);
    EnumFunctions.register(table);

    Sequences.register(table);

    AdvisoryLocks.addTo(table);

    SystemTables.register(table);

    SessionFunctions.addTo(table);
    SignalFunctions.addTo(table);
    ChannelStatements.addTo(table);
    H2Functions.addTo(table);
    return table;
  }
}
