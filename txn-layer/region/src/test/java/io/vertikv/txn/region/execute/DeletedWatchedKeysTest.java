package io.vertikv.txn.region.execute;

import static io.vertikv.txn.region.TestOperation.absentVersion;
import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key "c" is watched, and then deleted. */
class DeletedWatchedKeysTest {
  private static final byte[] KEY = bytes("c");

  @TempDir
  Path folder;

  private static Object run(TestStore store, Function<Tx, Object> body) throws InterruptedException {
    TestOperation operation = new TestOperation(Mode.WRITE, null, body);
    store.run(operation);
    assertNull(operation.failure);
    return operation.result;
  }

  private TestStore open(boolean inMemory) throws IOException, InterruptedException {
    return new TestStore(folder, new MemoryEngine((_, _) -> !inMemory), RegionConfig.defaults(), Runnable::run);
  }

  @ParameterizedTest
  @CsvSource({"true, false, false", "true, true, true", "false, false, true"})
  void aDeletedRangeChangesItsVersionUnlessItIsKnownToBeAbsent(boolean inMemory, boolean exists, boolean changes)
      throws Exception {
    try (TestStore store = open(inMemory)) {
      if (exists) store.run(put("c", "1"));
      Object watched = run(store, tx -> absentVersion(tx, "c"));
      run(store, tx -> {
        tx.region().deleteRange(KeyRange.prefix(KEY));
        return "OK";
      });
      assertEquals(changes, !watched.equals(run(store, tx -> absentVersion(tx, "c"))));
    }
  }

  @Test
  void eachDeleteWithoutAReadChangesItsVersion() throws Exception {
    try (TestStore store = open(false)) {
      assertEquals(3, run(store, tx -> {
        Set<Long> versions = new HashSet<>(List.of(absentVersion(tx, "c")));
        for (int i = 0; i < 2; i++) {
          tx.delete(KEY);
          versions.add(absentVersion(tx, "c"));
        }
        return versions.size();
      }));
    }
  }
}
