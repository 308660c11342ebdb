package io.vertikv.resp.command.table;

import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.generic.DumpCommands;
import io.vertikv.resp.command.generic.ExpireCommands;
import io.vertikv.resp.command.generic.GenericCommands;
import io.vertikv.resp.command.generic.KeyMoveCommands;
import io.vertikv.resp.command.generic.KeyspaceCommands;
import io.vertikv.resp.command.generic.ObjectCommand;
import io.vertikv.resp.command.generic.SortCommands;
import io.vertikv.resp.command.raw.RawCommands;
import io.vertikv.resp.command.raw.RawRangeCommands;
import io.vertikv.resp.datatype.all.DataTypes;
import java.util.List;
import java.util.stream.Stream;

/** The tables of all data types, in the order of the command reference. */
public final class DataCommands {
  public static final List<CommandSpec> TABLE = Stream
      .of(GenericCommands.TABLE, ExpireCommands.TABLE, KeyMoveCommands.TABLE,
          KeyspaceCommands.TABLE, ObjectCommand.TABLE, DumpCommands.TABLE, SortCommands.TABLE,
          DataTypes.commands(), RawCommands.TABLE,
          RawRangeCommands.TABLE)
      .flatMap(List::stream)
      .toList();

  private DataCommands() {}
}
