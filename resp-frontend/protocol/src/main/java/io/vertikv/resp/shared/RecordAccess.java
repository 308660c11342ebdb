package io.vertikv.resp.shared;

import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs transactions on the node's own records among the data. Only for its loop. */
public final class RecordAccess {
  /** @param content null: the transaction has failed */
  public record Outcome<T>(T content, CommandError failure) {}

  /** A split or a new leader ends the lock on a record, and so does a change of the shared settings. The client can do nothing about that. */
  private static final int CONFLICT_RETRIES_MAX = 5;

  private final Loop loop;
  private final Supplier<OpenTransaction> transactions;

  public RecordAccess(Loop loop, RegionGateway regions) { this(loop, regions::begin); }

  public RecordAccess(Loop loop, Supplier<OpenTransaction> transactions) {
    this.loop = loop;
    this.transactions = transactions;
  }

  /** The bytes of the record under the key; null: there is none. */
  public static byte[] get(Tx tx, byte[] key) {
    byte[] stored = tx.get(key);
    return stored == null ? null : Header.decode(stored).body().rest();
  }

  public static void put(Tx tx, byte[] key, byte[] record) {
    tx.put(key, Header.of(ValueType.STRING, Encoding.PLAIN, 0, record).bytes());
  }

  /**
   * @param keys all that the body reads or writes; a transaction that writes locks them first
   * @param body may run more than once, may throw a {@link CommandError}, and does not return null
   */
  public <T> void run(List<byte[]> keys, boolean writes, Function<Tx, T> body, Consumer<Outcome<T>> told) {
    LoopPromise<Outcome<T>, RegionFailure> attempt = (ended, failed) -> {
      OpenTransaction transaction = transactions.get();
      if (writes) transaction.lockFirst();
      transaction.submit(new Step<>(transaction, keys, writes, body, ended, failed));
      transaction.flush();
    };
    attempt.retry(loop, CONFLICT_RETRIES_MAX, 1, RegionFailure.Conflict.class::isInstance)
        .start(told, failure -> told.accept(new Outcome<>(null, new CommandError(Errors.text(failure)))));
  }

  private static final class Step<T> implements RegionOperation {
    private final OpenTransaction transaction;
    private final List<byte[]> keys;
    private final boolean writes;
    private final Function<Tx, T> body;
    private final Consumer<Outcome<T>> told;
    private final Consumer<RegionFailure> failed;
    private Outcome<T> outcome;

    Step(OpenTransaction transaction, List<byte[]> keys, boolean writes, Function<Tx, T> body,
        Consumer<Outcome<T>> told, Consumer<RegionFailure> failed) {
      this.transaction = transaction;
      this.keys = keys;
      this.writes = writes;
      this.body = body;
      this.told = told;
      this.failed = failed;
    }

    @Override
    public Mode mode() { return writes ? Mode.WRITE : Mode.READ; }

    @Override
    public void keys(Consumer<byte[]> each) { keys.forEach(each); }

    @Override
    public void run(Tx tx) {
      try {
        outcome = new Outcome<>(body.apply(tx), null);
      } catch (CommandError refused) {
        outcome = new Outcome<>(null, refused);
      }
    }

    @Override
    public void completed() {
      if (writes && outcome.content != null) {
        transaction.commit(failure -> {
          if (failure == null) told.accept(outcome);
          else failed.accept(failure);
        });
      } else {
        transaction.rollBack();
        told.accept(outcome);
      }
    }

    @Override
    public void failed(RegionFailure failure) {
      transaction.rollBack();
      failed.accept(failure);
    }
  }
}
