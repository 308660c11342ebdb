package io.vertikv.txn.region.check;

import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the records of the checks on a worker. Without a flush and in no certain order, since a lost record only repeats checks. */
record CheckRecords(Engine engine, Executor workers) {
  private static final Logger LOG = LoggerFactory.getLogger(CheckRecords.class);

  void write(EngineBatch batch) {
    workers.execute(() -> {
      try {
        engine.write(batch);
      } catch (EngineFailure failure) {
        if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
        LOG.debug("the progress of the checks is not saved, because the disk is full");
      }
    });
  }
}
