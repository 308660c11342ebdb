package io.vertikv.proof.sim.mutation;

import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.DelegatedCommand;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionOperation;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An operation over several regions that its batch treats wrongly; see {@link Mutation}. */
final class BatchSabotage extends ForwardingOperation {
  enum Fault {
    /** The coordinator does not know whose pipeline it is in. */
    NO_ORDER,
    /** A unit that it does not name is absent, and nobody looks whether that is true. */
    GUESS_BELIEVED,
    /** The delegated commands of one unit reach no leader, and the rest of the transaction commits. */
    SHARE_LEFT_OUT,
    /** A key seems to be reserved for ever, to a client that waits on several regions. */
    NEVER_WAKES,
    /** A client that waits on several regions is woken, but its key is not reserved. */
    RESERVES_NOTHING
  }

  private final Fault fault;

  BatchSabotage(RegionOperation operation, Fault fault) {
    super(operation);
    this.fault = fault;
  }

  @Override
  public Lane lane() { return fault == Fault.NO_ORDER ? null : operation.lane(); }

  @Override
  public void run(Tx tx) {
    operation.run(switch (fault) {
      case NO_ORDER -> tx;
      case GUESS_BELIEVED -> believing(tx);
      case SHARE_LEFT_OUT -> withoutLastUnit(tx);
      case NEVER_WAKES -> InterceptedTx.of(tx, "isTurnOfAnother", _ -> true);
      case RESERVES_NOTHING -> InterceptedTx.of(tx, "takeTurn", _ -> null);
    });
  }

  private static Tx withoutLastUnit(Tx tx) {
    return InterceptedTx.of(tx, "delegate", arguments -> {
      List<DelegatedCommand> all = ((List<?>) arguments[0]).stream().map(DelegatedCommand.class::cast).toList();
      tx.execution().delegate(all.stream().filter(each -> !Arrays.equals(each.unit(), all.getLast().unit())).toList());
      return null;
    });
  }

  private Tx believing(Tx tx) {
    Set<Bytes> named = new HashSet<>();
    operation.keys(key -> named.add(Bytes.of(key)));
    return InterceptedTx.of(tx, "get", arguments -> {
      byte[] key = (byte[]) arguments[0];
      boolean guessed = !named.contains(Bytes.of(KeySpaces.UNITS.startOf(key)))
          && tx.execution().writtenIn(KeyRange.prefix(key)).isEmpty();
      return guessed ? null : tx.get(key);
    });
  }
}
