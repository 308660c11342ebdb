package io.vertikv.txn.action;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.DelegatedCommand;
import io.vertikv.txn.Direction;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.Participant;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.SingleKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandShareTest {
  private final MapTx leader = new MapTx() {
    @Override
    public byte[] get(byte[] key) {
      if (text(key).equals("cold")) throw NotInMemory.INSTANCE;
      return super.get(key);
    }
  };

  private static CommandShare share(String... commands) {
    return new CommandShare(Stream.of(commands)
        .map(command -> new DelegatedCommand(bytes(command.substring(0, command.indexOf(' '))), bytes(command)))
        .toList(),
        new SingleKeys());
  }

  private ShareTx inUnit(String unit) {
    ShareTx tx = new ShareTx(leader, new SingleKeys());
    tx.beginCommand(bytes(unit));
    return tx;
  }

  @Test
  void aShareWhoseRowIsNeverLoadedGoesBackToTheCoordinator() {
    CommandShare share = share("cold x", "warm fail");
    for (int round = 0; round < 16; round++) assertThrows(NotInMemory.class, () -> share.run(leader));
    assertNull(share.run(leader));
    assertTrue(leader.data().isEmpty());
  }

  @Test
  void aShareKnowsItsUnits() {
    CommandShare share = share("c x", "a x", "c y");
    assertTrue(
        share.hasAnyOf(List.of(new Participant.Held(bytes("b"), true), new Participant.Held(bytes("c"), false))));
    assertFalse(share.hasAnyOf(List.of(new Participant.Held(bytes("b"), true))));
  }

  @Test
  void aCommandScansItsOwnUnitUnderItsWrites() {
    leader.put(bytes("u"), bytes("stored"));
    ShareTx tx = inUnit("u");
    tx.put(bytes("u\1row"), bytes("written"));
    List<String> values = new ArrayList<>();
    try (Cursor rows = tx.scan(new KeyRange(bytes("u"), bytes("u\2")), Direction.FORWARD)) {
      while (rows.next()) values.add(text(rows.value()));
    }
    assertEquals(List.of("stored", "written"), values);
  }

  @Test
  void whatThePrewriteDoesNotHoldNeedsTheCoordinator() {
    List<Consumer<Tx>> commands = List.of(tx -> tx.get(bytes("v")), tx -> tx.put(bytes("v"), bytes("1")),
        tx -> tx.scan(KeyRange.ALL, Direction.FORWARD).close(), tx -> tx.version(bytes("u")),
        tx -> tx.region().counter(0), tx -> tx.region().due(0, new byte[0], 1).close(),
        tx -> tx.region().deleteRange(KeyRange.ALL), tx -> tx.region().settle(SharedSettings.NONE));
    for (Consumer<Tx> command : commands) {
      ShareTx tx = inUnit("u");
      assertThrows(NotInMemory.class, () -> command.accept(tx));
      assertFalse(tx.missedRow(), "the region has nothing to load");
    }
  }

  @Test
  void theMemoryOfAnEndedCommandDoesNotCountAgainstTheLimit() {
    ShareTx tx = inUnit("u");
    tx.keep(ReadUnits.BYTES_MAX);
    tx.dropKept();
    tx.keep(ReadUnits.BYTES_MAX);
    assertThrows(NotInMemory.class, () -> tx.keep(1));
  }

  @Test
  void theEffectsCarryTheLastUniqueId() {
    ShareTx tx = inUnit("u");
    long first = tx.uniqueId();
    long last = tx.uniqueId();
    assertTrue(last > first);
    assertEquals(last, tx.effects().uniqueId());
  }

  @Test
  void aShareWithATaskForAfterItsCommitGoesBackToTheCoordinator() {
    assertNotNull(share("u x").run(leader));
    assertNull(share("u tell").run(leader));
  }
}
