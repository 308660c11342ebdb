package io.vertikv.redis.datatype;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * All that the rest of the server knows of a data type. Generic commands, snapshots and the change log find it in {@code DataTypes} by a key's header.
 * Stateless; methods run wherever their {@link Tx} does.
 *
 * <p>A value is its {@link Header} and the rows under the header's generation. Those rows become garbage with the header, without help from the type.
 */
public interface DataType {
  CommandError GAP = new CommandError("ERR the key does not have the parts before this one");

  /**
   * A part of a value, small enough for one command.
   *
   * @param count    what it adds to the offset of the next part
   * @param position where the next part begins; null: this is the last
   */
  record Part(RdbValue value, long count, byte[] position) {}

  ValueType tag();

  /** What TYPE answers. */
  String name();

  /** What all nodes must support before its commands run or a value is restored; null: nothing. */
  default Feature feature() {
    return null;
  }

  List<CommandSpec> commands();

  /** What OBJECT ENCODING answers. */
  String encodingName(Header header);

  /** About how many rows a value with parts has in {@link RedisKeys#elements}. */
  long rows(Header header);

  /** About how many bytes the rows of a value with parts take, judged by so many of them. */
  default long rowBytes(Tx tx, Key key, Header header, long samples) {
    return RowSample.bytes(tx, RedisKeys.elements(key, header.generation()), samples, rows(header));
  }

  /**
   * The whole value, for DUMP; null: all of its elements have expired.
   *
   * @param weigh is told the bytes of each element before the next is read; it may throw
   */
  RdbValue read(Tx tx, Key key, Header header, LongConsumer weigh);

  /** @param position empty: the first part */
  Part readPart(Tx tx, Key key, Header header, long offset, byte[] position);

  /** Whether the value or part is of this type. */
  boolean owns(RdbValue value);

  /** Stores a whole value, or its first part, under a key that is absent. */
  void create(Tx tx, Key key, RdbValue value);

  /** Stores a later part, which may come twice. @throws CommandError {@link #GAP} */
  void append(Tx tx, Key key, long offset, RdbValue part);

  /** When a row under the generation needs its reminder, in milliseconds since 1970; 0: it has none. */
  default long dueMillis(byte[] row) {
    return 0;
  }

  /**
   * Copies a value with parts and its TTL within one transaction, if the type has a better way than row by row.
   *
   * @param weigh is told the bytes of each element; it may throw
   * @return false: nothing was done
   */
  default boolean copy(Tx tx, KeyEntry source, KeyEntry target, LongConsumer weigh) { return false; }

  /** Called after a copy row by row, at once or in steps. The copy has the rows that await collection in its source, but not their garbage tasks. */
  default void leaveCopiedGarbage(Tx tx, KeyEntry target) {}

  /** Called after a copy in steps, for what this transaction has written for the source outside of its generation. */
  default void afterStagedCopy(Tx tx, KeyEntry source, KeyEntry target) {}

  /** The header as COPY and DUMP see it: without links to other keys. The same object if there are none. */
  default Header unlinked(Header header) {
    return header;
  }

  /** Called after RENAME has put the value under the entry's key, for the keys that are linked to it. */
  default void renamed(Tx tx, Key oldKey, KeyEntry entry) {}

  /** Emits the Redis commands for a commit that leaves a value of this type. */
  void describe(KeyChange change);

  /** What {@link #describe} emits for all of a value, if that is far more than its rows take; otherwise 0. A copy counts as that large. */
  default long describedBytes(Header header) {
    return 0;
  }

  /** Rewrites the commands of a commit, of all types, for a replica that is not a VertiKV. */
  default List<WriteCommand> forRedisReplica(List<WriteCommand> commit) {
    return commit;
  }

  /** True for a command of {@link #forRedisReplica} that needs keys which a later page of a large commit may create. */
  default boolean needsWholeCommit(WriteCommand command) {
    return false;
  }
}
