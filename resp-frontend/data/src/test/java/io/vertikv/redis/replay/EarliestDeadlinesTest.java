package io.vertikv.redis.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.keyspace.ReplayedCommands;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.memory.Sweeps;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.txn.Tx;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replayed command stores a deadline that has passed. The first milliseconds of 1970 name lists of tasks in the index of due times. */
class EarliestDeadlinesTest {
  private final MemoryTx tx = new MemoryTx();

  private void replay(String command) {
    byte[][] words = Stream.of(command.split(" ", -1)).map(word -> word.getBytes(StandardCharsets.US_ASCII))
        .toArray(byte[][]::new);
    assertFalse(ReplayedCommands.run(FixedExpiry.none(tx), Args.of(0, words)) instanceof RespReply.Failure, command);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET k v PXAT TIME", "SADD k m; PEXPIREAT k TIME", "HSETEX k PXAT TIME FIELDS 1 f v",
      "RAW.SET k v PXAT TIME"})
  void suchADeadlineIsNoTaskAndTheSweepRemovesItsKey(String commands) {
    for (long millis = 1; millis <= Tx.DUE_MILLIS_MIN; millis++) {
      for (String command : commands.replace("TIME", Long.toString(millis)).split("; ", -1)) replay(command);
      assertEquals(List.of(Tx.DUE_MILLIS_MIN), List.copyOf(tx.reminders().values()));

      Sweeps.expire(tx, 10);
      Sweeps.collect(tx, 10);
      assertTrue(tx.data().isEmpty() && tx.reminders().isEmpty());
    }
  }
}
