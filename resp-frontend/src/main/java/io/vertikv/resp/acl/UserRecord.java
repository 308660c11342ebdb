package io.vertikv.resp.acl;

import io.vertikv.resp.command.Errors;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.type.Encoding;
import io.vertikv.resp.type.Header;
import io.vertikv.resp.type.RedisKeys;
import io.vertikv.resp.type.ValueType;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import java.util.function.Consumer;

/** The table of users among the data, where changes from all nodes get their order. Only for its loop. */
final class UserRecord {
  private static final byte[] KEY = RedisKeys.users();

  /** @param table null: it has failed */
  record Outcome(UserTable table, CommandError failure) {}

  private final Access access;
  private final RegionGateway regions;

  UserRecord(Access access, RegionGateway regions) {
    this.access = access;
    this.regions = regions;
  }

  void read(Consumer<Outcome> told) { run(null, told); }

  /** @param change changes a copy of the table, perhaps several times over; it may throw a {@link CommandError} */
  void change(Consumer<UserTable> change, Consumer<Outcome> told) {
    run(change, told);
  }

  private void run(Consumer<UserTable> change, Consumer<Outcome> told) {
    OpenTransaction transaction = regions.begin();
    if (change != null) transaction.lockFirst();
    transaction.submit(new Step(transaction, change, told));
    transaction.flush();
  }

  /** This node's is the newer one where the region has lost its majority, and what it had. */
  private UserTable newest(Tx tx) {
    byte[] stored = tx.get(KEY);
    byte[] record = stored == null ? UserTable.NONE.encode() : Header.decode(stored).body().rest();
    UserTable known = access.state().table();
    return known != null && known.number() >= UserTable.numberOf(record)
        ? known
        : UserTable.decode(access.catalog(), record);
  }

  private final class Step implements RegionOperation {
    private final OpenTransaction transaction;
    private final Consumer<UserTable> change;
    private final Consumer<Outcome> told;
    private Outcome outcome;

    Step(OpenTransaction transaction, Consumer<UserTable> change, Consumer<Outcome> told) {
      this.transaction = transaction;
      this.change = change;
      this.told = told;
    }

    @Override
    public Mode mode() { return change == null ? Mode.READ : Mode.WRITE; }

    @Override
    public void keys(Consumer<byte[]> each) { each.accept(KEY); }

    @Override
    public void run(Tx tx) {
      try {
        outcome = new Outcome(change == null ? newest(tx) : changed(tx), null);
      } catch (CommandError refused) {
        outcome = new Outcome(null, refused);
      }
    }

    private UserTable changed(Tx tx) {
      UserTable next = newest(tx).next();
      change.accept(next);
      byte[] record = next.encode();
      if (record.length > UserTable.BYTES_MAX) throw UserTable.TOO_LARGE;
      tx.put(KEY, Header.of(ValueType.STRING, Encoding.PLAIN, 0, record).bytes());
      return next;
    }

    @Override
    public void completed() {
      if (change != null && outcome.table != null) {
        transaction.commit(failure -> told.accept(failure == null ? outcome : outcomeOf(failure)));
      } else {
        transaction.rollBack();
        told.accept(outcome);
      }
    }

    @Override
    public void failed(RegionFailure failure) {
      transaction.rollBack();
      told.accept(outcomeOf(failure));
    }

    private static Outcome outcomeOf(RegionFailure failure) {
      return new Outcome(null, new CommandError(Errors.text(failure)));
    }
  }
}
