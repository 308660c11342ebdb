package io.vertikv.redis.sketch;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.WriteCommand;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Keys in memory, and commands on them. */
final class SketchKeys {
  final MemoryTx tx = new MemoryTx();

  static Key key(String name) { return new Key(0, name.getBytes(StandardCharsets.UTF_8)); }

  static List<RespReply> items(RespReply array) { return ((RespReply.Array) array).items(); }

  static byte[] bytes(RespReply bulk) { return ((RespReply.Bulk) bulk).array(); }

  static long number(RespReply integer) { return ((RespReply.Int) integer).value(); }

  RespReply run(String line, Object... more) {
    return run(WriteCommand.of(0, List.of(line.split(" ")), List.of(more)));
  }

  RespReply run(WriteCommand command) {
    Args args = Args.of(0, command.words().toArray(byte[][]::new));
    tx.commit();
    tx.resetWork();
    return DataTable.COMMANDS.find(args).handler().run(tx, args);
  }

  /** Commas separate the commands. */
  SketchKeys runAll(String lines) {
    for (String line : lines.split(", ", -1)) run(line);
    return this;
  }

  Header header(String name) { return KeyEntry.of(tx, key(name)).header(); }

  SketchType type(String name) { return (SketchType) DataTypes.of(header(name)); }

  byte[] part(String name) { return type(name).readPiece(tx, key(name), header(name), new byte[0]).bytes(); }
}
