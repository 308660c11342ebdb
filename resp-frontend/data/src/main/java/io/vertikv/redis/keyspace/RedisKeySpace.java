package io.vertikv.redis.keyspace;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.generic.DumpCommands;
import io.vertikv.redis.command.generic.ExpireCommands;
import io.vertikv.redis.command.generic.GenericCommands;
import io.vertikv.redis.command.generic.KeyMoveCommands;
import io.vertikv.redis.command.generic.KeyspaceCommands;
import io.vertikv.redis.command.generic.ObjectCommand;
import io.vertikv.redis.command.generic.SortCommands;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.RedisUnits;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.split.NamedUnits;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** The databases of Redis, and the records that the server keeps beside them. Its values are copied by their data types. */
final class RedisKeySpace implements KeySpace {
  private final List<CommandSpec> commands = Stream
      .of(GenericCommands.TABLE, ExpireCommands.TABLE, KeyMoveCommands.TABLE, KeyspaceCommands.TABLE,
          ObjectCommand.TABLE, DumpCommands.TABLE, SortCommands.TABLE, DataTypes.commands(), CatalogCommands.TABLE)
      .flatMap(List::stream).toList();

  @Override
  public String title() { return "Redis keys"; }

  @Override
  public NamedUnits units() { return RedisUnits.INSTANCE; }

  @Override
  public List<CommandSpec> commands() { return commands; }

  @Override
  public byte[] nameOf(byte[] row) { return RedisKeys.isOfKey(row) ? units().keyOf(row) : null; }

  @Override
  public WriteCommand commandFor(byte[] row, byte[] value) { return null; }

  @Override
  public WriteCommand deletionOf(KeyRange rows, IntUnaryOperator numberOf) {
    byte[] start = rows.start();
    if (Arrays.equals(start, RedisKeys.first())) return WriteCommand.of(WriteCommand.NO_DATABASE, "FLUSHALL");
    if (start.length != RedisKeys.database(0).start().length) return null;
    return WriteCommand.of(numberOf.applyAsInt(new ByteReader(start, 1, Short.BYTES).u16()), "FLUSHDB");
  }
}
