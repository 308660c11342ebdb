package io.vertikv.redis.keyspace;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.change.CommittedWrite;
import io.vertikv.txn.split.NamedUnits;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * All stored rows that begin with one tag byte, and what the rest of the product must know of them. Routing, permissions, the change
 * feed, backups, following, {@code compare} and the console ask the list in {@link KeySpaces}. A new one extends {@link OrderedKeySpace}.
 * Immutable; any thread.
 */
public sealed interface KeySpace permits RedisKeySpace, OrderedKeySpace {
  /** For people, in the plural: {@code raw keys}. */
  String title();

  /** Its tag, which rows stay together, and where a region is best split. */
  NamedUnits units();

  List<CommandSpec> commands();

  /** The name under which ACL patterns and caching clients know the key with this first row; null: no client knows it. */
  byte[] nameOf(byte[] row);

  /** False if caching clients hear nothing of its keys. */
  default boolean isTracked() { return true; }

  /** True for the names that only users with the right to SQL may use, and of which caching clients hear nothing. */
  default boolean isOfSql(byte[] name) {
    return false;
  }

  /**
   * The command that gives a copy this row, in a backup and in the change feed. It may run twice, and its first argument is the key.
   *
   * @param value null: the row is deleted
   * @return null: the row is not copied, or its {@linkplain io.vertikv.redis.datatype.DataType data type} describes it
   */
  WriteCommand commandFor(byte[] row, byte[] value);

  /** As {@link #commandFor}, for the change feed, where the rows before the commit can tell what is new. May block. */
  default WriteCommand commandForChange(byte[] row, byte[] value, CommittedWrite.Rows before) {
    return commandFor(row, value);
  }

  /**
   * The command that deletes this range of its rows at a copy; null: none is needed.
   *
   * @param numberOf the number by which clients know a stored database
   */
  WriteCommand deletionOf(KeyRange rows, IntUnaryOperator numberOf);
}
