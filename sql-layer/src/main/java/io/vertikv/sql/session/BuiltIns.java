package io.vertikv.sql.session;

import io.vertikv.sql.runtime.FunctionTable;

/** Assembles the functions of all packages. */
public final class BuiltIns {
  public static final FunctionTable FUNCTIONS = functions();

  private BuiltIns() {}

  private static FunctionTable functions() {
    FunctionTable table = new FunctionTable();
    // SKELETON scalars

    // SKELETON times

    // SKELETON json

    // SKELETON rows

    // SKELETON locks

    // SKELETON system

    // SKELETON access
    return table;
  }
}
