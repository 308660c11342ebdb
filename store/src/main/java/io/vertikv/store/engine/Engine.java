package io.vertikv.store.engine;

import io.vertikv.store.bytes.KeyRange;
import java.util.List;
import java.util.Optional;

/**
 * An ordered key-value engine with families. Promises: a batch is atomic, visible as a whole to every read that starts
 * after {@link #write} returned, and lost as a whole or not at all in a crash; a crash keeps a prefix of the batches
 * (everything before some point in write order, all families alike). Only {@link #flush} moves that point for certain.
 * What {@link #writeDurably}, {@link #ingest} and {@link #ingestRun} add is kept beyond that point.
 */
public interface Engine extends EngineReader, AutoCloseable {
  EngineSnapshot snapshot();

  /**
   * Applies the batch in order. Blocks while the engine stalls: never on an event loop. The engine on disk puts writers of
   * several threads in some order; the one in memory wants to be written by one thread at a time.
   */
  void write(EngineBatch batch);

  /**
   * Writes a small batch that survives a crash when this returns, without the cost of a flush. The batch has no place in the order of
   * the others: a crash may keep it and lose earlier ones, so flush first if it depends on them. Blocks.
   */
  default void writeDurably(EngineBatch batch) {
    write(batch);
    flush();
  }

  /** The rate that each writer should keep so that the engine does not stall; 0: any rate. */
  default long writeBytesPerSecond() {
    return 0;
  }

  /** From 0, where writers are not slowed, to 1, where they have the lowest rate. Never blocks. */
  default double writePressure() {
    return 0;
  }

  /** Makes everything written so far survive a crash. Blocks. */
  void flush();

  /** About how many bytes the range takes on disk and in memtables; 0 for an engine that does not estimate. May block. */
  default long approximateBytes(Family family, KeyRange range) {
    return 0;
  }

  /** What this engine exports and ingests. */
  TableFormat tableFormat();

  /** Throws an {@link EngineFailure} of kind CORRUPTION unless these are tables with keys of this place. Blocks. */
  void examine(FamilyRange place, TableFolder from, List<String> tables);

  /** The damage in the engine's own tables on which {@link #ingest} would fail, even after the place was erased. Blocks. */
  default Optional<EngineFailure> damageInTheWay(FamilyRange place, TableFolder from, List<String> tables) {
    return Optional.empty();
  }

  /**
   * Adds the entries of exported files to a range that is empty for readers and has no other writer. What was added survives a crash
   * when this returns, but like {@link #writeDurably} it has no place in the order of batches. A snapshot that was taken since the last
   * {@link #flush} may see the entries. The files were {@linkplain #examine examined}; they are not changed and may be deleted afterwards.
   * Blocks.
   *
   * @return how many of the tables were added, from the first one on; 0: compactions are behind, so try again later
   */
  int ingest(FamilyRange place, TableFolder from, List<String> tables);

  /** False: {@link #ingestRun} would harm the engine at present, as on a disk that is nearly full. */
  default boolean hasRoomForTable(Family family) {
    return false;
  }

  /**
   * Adds the rows of a run as one table file, to a range that is empty and has no other writer. The rows survive a crash when this returns,
   * and have no place in the order of batches; {@link TableIngestion} gives them one. No earlier snapshot sees them. Blocks, but waits for no
   * flush or compaction. After an {@link EngineFailure} the engine has all of the rows or none.
   *
   * @return false: nothing was added. That is certain if a crash could bring back a row of the range.
   */
  default boolean ingestRun(EngineBatch batch, SortedRun run) {
    return false;
  }

  /** Blocks until the compactions that are running have ended. */
  default void awaitCompactions() {}

  /**
   * Takes tables away, unread, that hold nothing but keys of this place: with them goes what is damaged there. What else is in the
   * place stays, and what was deleted in it may come back, so it is to be deleted afterwards. Nobody may read there. Blocks.
   */
  default void dropTables(FamilyRange place) {}

  /** The files that hold the family at present; none for an engine in memory. Blocks. */
  default List<EngineTable> tables(Family family) {
    return List.of();
  }

  /**
   * Reads the whole file, bypassing the engine's cache. Blocks.
   *
   * @return what is damaged; empty: nothing, or the engine does not have the table any more
   */
  default Optional<String> damageIn(EngineTable table) { return Optional.empty(); }

  /** The files that hold large values of {@link Family#WRITE} apart from their keys. The place of each is the whole family. Blocks. */
  default List<EngineTable> blobFiles() {
    return List.of();
  }

  /**
   * Reads the whole file, bypassing the engine's cache. The damage may be in values that were replaced or deleted. Blocks.
   *
   * @return a range with the keys of all damaged values; empty: there are none, or the engine does not have the file any more
   */
  default Optional<KeyRange> damagedKeysIn(EngineTable blobFile) { return Optional.empty(); }

  /**
   * Removes a table without reading it. Its keys are lost and older versions of them may reappear, so its place must
   * not be read until it has been deleted. Blocks, and other calls wait meanwhile.
   *
   * @return false: nothing was done, because a call, a cursor or a snapshot was open
   */
  default boolean discard(EngineTable table) { return true; }

  @Override
  void close();
}
