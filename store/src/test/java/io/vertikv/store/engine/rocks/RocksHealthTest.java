package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.HealthListener;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.Status.Code;
import org.rocksdb.Status.SubCode;

class RocksHealthTest {
  private final List<EngineFailure> failures = new ArrayList<>();
  private final List<HealthListener.WriteStall> stalls = new ArrayList<>();
  private RocksDBException refusal;
  private final RocksHealth health = new RocksHealth(new HealthListener() {
    @Override
    public void flushed() {}

    @Override
    public void stallChanged(WriteStall stall) { stalls.add(stall); }

    @Override
    public void failed(EngineFailure failure) { failures.add(failure); }
  }, () -> {
    if (refusal != null) throw refusal;
  }, () -> {});

  private void look(long errors) {
    health.seen(new EngineStats(0, 0, 0, 0, 0, 0, 0, HealthListener.WriteStall.NONE, 0, 0, 0, errors, 0, 0, 0, 0,
        EngineStats.Load.NONE), 1);
  }

  @Test
  void anErrorAfterWhichNothingIsWrittenAnyMoreIsTold() {
    refusal = new RocksDBException(new Status(Code.Corruption, SubCode.None, "bad block"));
    look(0);
    assertEquals(List.of(), failures, "nobody asks while there is no error");
    look(1);
    assertEquals(EngineFailure.Kind.CORRUPTION, failures.getFirst().kind());
    look(2);
    assertEquals(1, failures.size());
  }

  @Test
  void wantOfRoomIsNoFailureHoweverOftenItIsMet() {
    refusal = new RocksDBException(new Status(Code.IOError, SubCode.NoSpace, "full"));
    for (int errors = 1; errors < 100; errors++) look(errors);
    refusal = null;
    for (int errors = 100; errors < 200; errors++) look(errors);
    assertEquals(List.of(), failures, "a compaction that is too large for the disk is refused once a second");
  }

  @Test
  void aProbeThatWouldHaveToWaitShowsNoFailure() {
    refusal = new RocksDBException(new Status(Code.Incomplete, SubCode.None, "Write stall"));
    look(1);
    assertEquals(List.of(), failures);
  }

  @Test
  void eachChangeOfTheStallIsToldOnce() {
    for (int i = 0; i < 2; i++)
      health.seen(new EngineStats(0, 0, 0, 0, 0, 0, 0, HealthListener.WriteStall.STOPPED, 0, 0, 0, 0, 0, 0, 0, 0,
          EngineStats.Load.NONE), 1);
    look(0);
    look(0);
    assertEquals(List.of(HealthListener.WriteStall.STOPPED, HealthListener.WriteStall.NONE), stalls);
  }

  @Test
  void aStallOfRocksDbShowsInTheGauges(@TempDir Path folder) throws RocksDBException {
    try (BareDatabase bare = new BareDatabase(folder, RocksConfig.defaults(64 << 20), false)) {
      for (int table = 0; table < 2; table++) {
        bare.put(Family.WRITE, 1, 1);
        bare.parts.flush();
      }
      bare.parts.db.pauseBackgroundWork();
      for (int stopAt : List.of(3, 2)) {
        RocksOptions.change(bare.parts.db, bare.parts.handle(Family.WRITE),
            MutableColumnFamilyOptions.builder().setDisableAutoCompactions(false)
                .setLevel0FileNumCompactionTrigger(1).setLevel0SlowdownWritesTrigger(2)
                .setLevel0StopWritesTrigger(stopAt).build());
        assertEquals(stopAt == 2 ? HealthListener.WriteStall.STOPPED : HealthListener.WriteStall.DELAYED,
            bare.parts.look().stall());
      }
    }
  }

  @Test
  void aRefusalWithoutAStatusIsAFailure() {
    refusal = new RocksDBException("of the Java API");

    look(1);

    assertEquals(EngineFailure.Kind.OTHER, failures.getFirst().kind());
  }
}
