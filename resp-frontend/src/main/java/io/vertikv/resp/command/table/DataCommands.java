package io.vertikv.resp.command.table;

import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.collection.BlockingCommands;
import io.vertikv.resp.command.collection.ExpiringFieldCommands;
import io.vertikv.resp.command.collection.GeoCommands;
import io.vertikv.resp.command.collection.HashCommands;
import io.vertikv.resp.command.collection.ListCommands;
import io.vertikv.resp.command.collection.SetAlgebraCommands;
import io.vertikv.resp.command.collection.SetCommands;
import io.vertikv.resp.command.collection.SortedSetCommands;
import io.vertikv.resp.command.generic.DumpCommands;
import io.vertikv.resp.command.generic.ExpireCommands;
import io.vertikv.resp.command.generic.GenericCommands;
import io.vertikv.resp.command.generic.KeyMoveCommands;
import io.vertikv.resp.command.generic.KeyspaceCommands;
import io.vertikv.resp.command.generic.ObjectCommand;
import io.vertikv.resp.command.generic.SortCommands;
import io.vertikv.resp.command.raw.RawCommands;
import io.vertikv.resp.command.raw.RawRangeCommands;
import io.vertikv.resp.command.stream.StreamCommands;
import io.vertikv.resp.command.string.BitfieldCommands;
import io.vertikv.resp.command.string.BitmapCommands;
import io.vertikv.resp.command.string.ConditionalStringCommands;
import io.vertikv.resp.command.string.CounterCommands;
import io.vertikv.resp.command.string.HyperLogLogCommands;
import io.vertikv.resp.command.string.LcsCommand;
import io.vertikv.resp.command.string.StringCommands;
import io.vertikv.resp.command.string.StringPartCommands;
import java.util.List;
import java.util.stream.Stream;

/** The tables of all data types, in the order of the command reference. */
public final class DataCommands {
  public static final List<CommandSpec> TABLE = Stream
      .of(GenericCommands.TABLE, ExpireCommands.TABLE, KeyMoveCommands.TABLE,
          KeyspaceCommands.TABLE, ObjectCommand.TABLE, DumpCommands.TABLE, SortCommands.TABLE, StringCommands.TABLE,
          StringPartCommands.TABLE,
          ConditionalStringCommands.TABLE, CounterCommands.TABLE, LcsCommand.TABLE, BitmapCommands.TABLE,
          BitfieldCommands.TABLE, HashCommands.TABLE, ExpiringFieldCommands.TABLE,
          ListCommands.TABLE, BlockingCommands.TABLE, SetCommands.TABLE, SetAlgebraCommands.TABLE,
          SortedSetCommands.TABLE, StreamCommands.TABLE, GeoCommands.TABLE, HyperLogLogCommands.TABLE,
          RawCommands.TABLE,
          RawRangeCommands.TABLE)
      .flatMap(List::stream)
      .toList();

  private DataCommands() {}
}
