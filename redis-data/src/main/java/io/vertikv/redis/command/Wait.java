package io.vertikv.redis.command;

import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.list.RedisList;
import io.vertikv.redis.type.zset.RedisZset;
import io.vertikv.txn.Tx;
import java.util.List;

/** How a command waits that finds nothing. Its handler never does: it answers with a null then, which is what a block answers. */
public interface Wait {
  /** Where it wants something. */
  Keys keys();

  /** It waits only when its arguments say so. Such a command is run before it waits: that run may write, and says what is wrong. */
  default boolean isOptional() {
    return false;
  }

  default boolean isAsked(Args args) { return true; }

  /**
   * 0: for ever.
   *
   * @throws CommandError when the arguments do not say it rightly
   */
  long timeoutMillis(Args args);

  /** Who finds nothing in a key speaks for all whose kinds are equal. */
  Object kind(Args args);

  /** Whether the key at this position gives it reason to run. Writes nothing. */
  boolean isReady(Tx tx, Args args, int keyAt);

  /** Of a key that is ready: so many waiters of this kind may find something. Those that find nothing wait on, and those beyond it follow in turn. */
  default long elements(Tx tx, Args args, int keyAt) {
    return 1;
  }

  /** Of a key that is not ready: when it will be, if nobody writes it; {@link Long#MAX_VALUE}: never. */
  default long millisUntilReady(Tx tx, Args args, int keyAt) {
    return Long.MAX_VALUE;
  }

  /** It is run when one of its keys is removed, or holds another type; others wait on then. */
  default boolean endsWithKey() {
    return false;
  }

  /** It waits for what comes after its first run, and has to remember what there was then: see {@link #lastWords}. */
  default boolean isRelative(Args args) {
    return false;
  }

  /** After a first run that has found nothing: the words that take the place of its last ones from here on. */
  default List<byte[]> lastWords(Tx tx, Args args) {
    return List.of();
  }

  /**
   * Until a key holds a value of the type.
   *
   * @param timeout the position of the argument that says for how long, in seconds; negative: counted from the end
   */
  record ForValue(ValueType type, Keys keys, int timeout) implements Wait {
    @Override
    public long timeoutMillis(Args args) {
      return Timeout.millis(args, timeout < 0 ? args.count() + timeout : timeout);
    }

    @Override
    public Object kind(Args args) { return type; }

    @Override
    public boolean isReady(Tx tx, Args args, int keyAt) {
      KeyEntry entry = KeyEntry.of(tx, args.key(keyAt));
      return entry.exists() && entry.header().type() == type;
    }

    @Override
    public long elements(Tx tx, Args args, int keyAt) {
      Key key = args.key(keyAt);
      return type == ValueType.LIST ? RedisList.of(tx, key).size() : RedisZset.of(tx, key).size();
    }
  }
}
