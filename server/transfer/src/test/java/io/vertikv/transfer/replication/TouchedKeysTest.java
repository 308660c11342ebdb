package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.WriteCommand;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TouchedKeysTest {
  @Test
  void aCommandWithoutKeysTouchesUnknownOnes() {
    assertEquals(Optional.empty(), TouchedKeys.of(WriteCommand.of(0, "RANDOMKEY")));
  }

  @Test
  void aDatabaseThatIsNoNumberCountsAsTheCommandsOwn() {
    TouchedKeys keys = TouchedKeys.of(WriteCommand.of(3, "COPY", "a", "b", "DB", "99999999999")).orElseThrow();
    assertEquals(List.of(3), keys.written().stream().map(Key::db).toList());
  }
}
