package io.vertikv.redis.command.all;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.generic.DumpCommands;
import io.vertikv.redis.command.generic.ExpireCommands;
import io.vertikv.redis.command.generic.GenericCommands;
import io.vertikv.redis.command.generic.KeyMoveCommands;
import io.vertikv.redis.command.generic.KeyspaceCommands;
import io.vertikv.redis.command.generic.ObjectCommand;
import io.vertikv.redis.command.generic.SortCommands;
import io.vertikv.redis.command.raw.RawCommands;
import io.vertikv.redis.command.raw.RawRangeCommands;
import io.vertikv.redis.datatype.all.DataTypes;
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
