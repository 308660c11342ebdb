package io.vertikv.proof.sim.mutation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.function.BiFunction;

/** Commands that break a rule of their data type; see {@link Mutation}. */
final class TypeSabotage {
  private TypeSabotage() {}

  /** CF.DEL never creates a filter, so each journal that it leaves out is that of an edit. */
  static CommandSpec overlookingLeases(CommandSpec command) {
    return runningOn(command, "CF.DEL", (tx, _) -> InterceptedTx.of(tx, "leases", _ -> RetentionLeases.NONE));
  }

  /** At a coordinator, TS.ADD writes only the rows of its own key. */
  static CommandSpec droppingDistantWrites(CommandSpec command) {
    return runningOn(command, "TS.ADD", (tx, args) -> {
      if (tx.region().leader().isPresent()) return tx;
      return InterceptedTx.of(tx, "put", arguments -> {
        byte[] row = (byte[]) arguments[0];
        if (RedisKeys.all(args.key(1)).contains(row)) tx.put(row, (byte[]) arguments[1]);
        return null;
      });
    });
  }

  private static CommandSpec runningOn(CommandSpec command, String name, BiFunction<Tx, Args, Tx> sabotage) {
    if (!command.name().equals(name)) return command;
    return command.onData(command.keys(), (tx, args) -> command.handler().run(sabotage.apply(tx, args), args),
        command.sessionForm());
  }
}
