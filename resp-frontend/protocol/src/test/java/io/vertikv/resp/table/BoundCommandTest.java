package io.vertikv.resp.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.WriteFence;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BoundCommandTest {
  private final List<BoundCommand> commands = Stream
      .of(DataCommands.TABLE, TransactionCommands.TABLE, new Scripts(() -> 0).commands())
      .flatMap(List::stream).flatMap(spec -> Stream.concat(Stream.of(spec), spec.subcommands().stream()))
      .map(spec -> new BoundCommand(spec, spec.name(), 0, null, spec.handler(), List.of(), BoundCommands.NO_CLOCKS))
      .toList();

  @ParameterizedTest
  @CsvSource({"multi, SESSION, KEYS", "exec, EXEC, KEYS", "get, READ_OF_KEY, KEYS", "hget, READ_OF_KEY, KEYS",
      "mget, READ_OF_KEYS, KEYS", "eval_ro, SCRIPT, KEYS", "blpop, BLOCKING, KEYS", "raw.aggregate, AGGREGATE, RANGE",
      "set, DATA, KEYS", "incr, DATA, KEYS", "hgetall, DATA, KEYS", "dbsize, DATA, KEYSPACE", "raw.scan, DATA, RANGE"})
  void aCommandHasItsKindAndScope(String name, Kind kind, Scope scope) {
    BoundCommand command = named(name);
    assertEquals(kind, command.kind);
    assertEquals(scope, command.scope);
  }

  private BoundCommand named(String name) {
    return commands.stream().filter(each -> each.name.equals(name)).findFirst().orElseThrow();
  }

  /** A transaction on a standby, whose range has no place for keys. */
  private static Tx withoutKeys(boolean spansRegions, boolean settingsMayBeStale) {
    MapTx tx = new MapTx() {
      @Override
      public KeyRange range() { return new KeyRange(new byte[]{0}, new byte[]{0}); }

      @Override
      public boolean spansRegions() { return spansRegions; }

      @Override
      public boolean settingsMayBeStale() { return settingsMayBeStale; }
    };
    Bytes fence = Bytes.of(new WriteFence(7, Bytes.EMPTY).writeTo(new ByteWriter()).toByteArray());
    tx.settle(SharedSettings.NONE.changedTo(fence));
    return tx;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyASingleRegionWithoutKeysSkipsTheCheckOfTheRole(boolean settingsMayBeStale) {
    BoundCommand del = named("del");
    Args args = Args.of(0, Bytes.utf8("DEL").array(), Bytes.utf8("a").array());
    del.checkRole(withoutKeys(false, settingsMayBeStale), args);
    Tx overSeveral = withoutKeys(true, settingsMayBeStale);
    assertEquals(Errors.REPLICA.text(),
        assertThrows(CommandError.class, () -> del.checkRole(overSeveral, args)).text());
  }

  /** A command with the properties of two kinds would be dispatched as only one of them. */
  @Test
  void noCommandIsOfTwoKinds() {
    for (BoundCommand command : commands) {
      CommandSpec spec = command.command;
      assertEquals(spec.is(Trait.EXECUTES_BLOCK), command.kind == Kind.EXEC, command.name);
      assertEquals(spec.runsScript(), command.kind == Kind.SCRIPT, command.name);
      assertEquals(spec.waits() != null, command.kind == Kind.BLOCKING, command.name);
      assertEquals(spec.is(Trait.LOCKS_KEYS), command.kind == Kind.LOCKING, command.name);
      assertEquals(spec.is(Trait.AGGREGATES), command.kind == Kind.AGGREGATE, command.name);
    }
  }
}
