package io.vertikv.resp.script;

import io.vertikv.resp.command.CommandTable;
import io.vertikv.resp.command.table.DataCommands;

/** The commands on data, for tests without a server. */
public final class DataTable {
  public static final CommandTable COMMANDS = new CommandTable(DataCommands.TABLE);

  private DataTable() {}
}
