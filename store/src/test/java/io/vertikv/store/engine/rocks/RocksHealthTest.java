package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.engine.HealthListener;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.Status.Code;
import org.rocksdb.Status.SubCode;

class RocksHealthTest {
  private final List<EngineFailure> failures = new ArrayList<>();
  private Status refusal;
  private final RocksHealth health = new RocksHealth(new HealthListener() {
    @Override
    public void flushed() {}

    @Override
    public void stallChanged(WriteStall stall) {}

    @Override
    public void failed(EngineFailure failure) { failures.add(failure); }
  }, () -> {
    if (refusal != null) throw new RocksDBException(refusal);
  }, () -> {});

  private void look(long errors) {
    health.seen(new EngineStats(0, 0, 0, 0, 0, 0, 0, HealthListener.WriteStall.NONE, 0, 0, 0, errors, 0, 0, 0, 0,
        EngineStats.Load.NONE), 1);
  }

  @Test
  void anErrorAfterWhichNothingIsWrittenAnyMoreIsTold() {
    refusal = new Status(Code.Corruption, SubCode.None, "bad block");
    look(0);
    assertEquals(List.of(), failures, "nobody asks while there is no error");
    look(1);
    assertEquals(EngineFailure.Kind.CORRUPTION, failures.getFirst().kind());
    look(2);
    assertEquals(1, failures.size());
  }

  @Test
  void wantOfRoomIsNoFailureHoweverOftenItIsMet() {
    refusal = new Status(Code.IOError, SubCode.NoSpace, "full");
    for (int errors = 1; errors < 100; errors++) look(errors);
    refusal = null;
    for (int errors = 100; errors < 200; errors++) look(errors);
    assertEquals(List.of(), failures, "a compaction that is too large for the disk is refused once a second");
  }
}
