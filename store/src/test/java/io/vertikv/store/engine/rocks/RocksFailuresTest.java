package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.store.engine.EngineFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class RocksFailuresTest {
  @ParameterizedTest
  @CsvSource(textBlock = """
      IOError,         NoSpace, '',                                    DISK_FULL,  true
      IOError,         None,    'OPTIONS: No space left on device',    DISK_FULL,  true
      IOError,         None,    'Input/output error',                  IO,         false
      Corruption,      None,    'block checksum mismatch',             CORRUPTION, false
      Aborted,         None,    '',                                    OTHER,      true
      Busy,            None,    '',                                    OTHER,      true
      Undefined,       None,    '',                                    OTHER,      true
      InvalidArgument, None,    '',                                    OTHER,      false
      """)
  void aStatusDecidesTheKindAndWhetherACompactionMayBeRepeated(Status.Code code, Status.SubCode subCode, String state,
      EngineFailure.Kind kind, boolean passes) {
    RocksDBException thrown = new RocksDBException(state, new Status(code, subCode, state));
    assertEquals(kind, assertInstanceOf(EngineFailure.class, RocksFailures.ofRead(thrown)).kind());
    assertEquals(passes, RocksFailures.passes(thrown));
  }

  @Test
  void aFailureWithoutAStatusDoesNotPass() {
    RocksDBException thrown = new RocksDBException("of the Java API");
    assertEquals(EngineFailure.Kind.OTHER, assertInstanceOf(EngineFailure.class, RocksFailures.ofRead(thrown)).kind());
    assertFalse(RocksFailures.passes(thrown));
  }
}
