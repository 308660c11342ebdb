package io.vertikv.store.engine;

import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the {@link SortedRun}s of a batch into the engine as table files, which pass no memtable and mostly need no compaction. A run that
 * the engine does not take stays in its batch, so the batch has the same effect either way, and each store decides for itself.
 *
 * <p><b>Crashes.</b> A table is durable at once, whereas a crash may lose its batch and earlier ones. The entries that are then replayed
 * must not meet rows from their future, so a start removes the table again:
 *
 * <pre>
 *   1 write an {@link IngestionMarker}, durably
 *   2 ingest the table
 *   3 write the rest of the batch, which deletes the marker
 * </pre>
 *
 * A marker that {@link #recover} finds belongs to a lost batch, so all later batches are lost too. If step 2 was done, the run's range was
 * empty in every state that a crash can leave: it was empty before step 1, and the engine refuses a table where it has unflushed
 * changes. Deleting the range therefore restores that state exactly. The stamp of the first row shows whether step 2 was done.
 * A range of history needs no such test, because no other batch writes there.
 *
 * <p><b>Readers</b> may see the table's rows between the steps 2 and 3, without the rest of the batch.
 */
public final class TableIngestion {
  private static final Logger LOG = LoggerFactory.getLogger(TableIngestion.class);

  private TableIngestion() {}

  /** Steps 1 and 2 for each run. The caller must then write the batch, or else stop the store. Blocks. */
  public static void ingestRuns(Engine engine, EngineBatch batch) {
    // From the last run on, so that a removal does not move the other runs.
    for (SortedRun run : batch.takeRuns().reversed()) {
      try {
        if (engine.hasRoomForTable(run.family()) && isEmpty(engine, run)) ingest(engine, batch, run);
      } catch (EngineFailure failure) {
        // If the engine has failed for good, the write of the batch reports that.
        LOG.warn("{} rows are written without a table file: {}", run.count(), failure.getMessage());
      }
    }
  }

  private static void ingest(Engine engine, EngineBatch batch, SortedRun run) {
    IngestionMarker marker = IngestionMarker.of(run);
    batch.delete(Family.META, marker.key());
    engine.writeDurably(new EngineBatch().put(Family.META, marker.key(), marker.value()));
    if (engine.ingestRun(batch, run)) batch.remove(run);
  }

  /** False also if many deleted rows lie there. */
  private static boolean isEmpty(Engine engine, SortedRun run) {
    try (EngineCursor rows = engine.cursor(run.family(), run.range(), ReadTier.DISK_BOUNDED)) {
      return !rows.next();
    } catch (NotInMemory _) {
      return false;
    }
  }

  /** Removes the tables whose batches a crash has lost. At a start, before anything else reads or writes rows. Blocks. */
  public static void recover(Engine engine) {
    List<IngestionMarker> markers = IngestionMarker.all(engine);
    if (markers.isEmpty()) return;
    EngineBatch undo = new EngineBatch();
    for (IngestionMarker marker : markers) {
      if (marker.family() == Family.HISTORY) undo.deleteRange(Family.HISTORY, marker.range());
      else if (wasIngested(engine, marker)) undo.vacate(marker.range());
      undo.delete(Family.META, marker.key());
    }
    engine.write(undo);
    LOG.info("{} table files were ahead of the engine's other data: their rows are applied again",
        undo.count() - markers.size());
  }

  private static boolean wasIngested(Engine engine, IngestionMarker marker) {
    byte[] stamp = marker.stamp().array();
    try {
      byte[] first = engine.get(Family.WRITE, marker.range().start(), ReadTier.DISK);
      return first != null && first.length >= stamp.length
          && Arrays.equals(first, 0, stamp.length, stamp, 0, stamp.length);
    } catch (EngineFailure failure) {
      if (failure.kind() != EngineFailure.Kind.CORRUPTION) throw failure;
      // One damaged table must not keep the store down. Committed entries delete whatever else the range holds.
      LOG.warn("the first row of a table file cannot be read, so its range is deleted: {}", failure.getMessage());
      return true;
    }
  }
}
