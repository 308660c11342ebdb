package io.vertikv.search.lucene;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Key;
import io.vertikv.search.document.Deadlines;
import io.vertikv.search.document.DocumentReader;
import io.vertikv.search.document.DocumentValues;
import io.vertikv.search.document.IndexedDocument;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.match.HeldDocument;
import io.vertikv.search.match.HeldDocuments;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Objects;

/**
 * An index in Lucene's files. A reader sees a change only after a refresh, which takes as long as twenty queries. So changes first go to
 * {@link HeldChanges} in the heap, which a view searches beside the files, and which hide or amend the older documents there.
 * When those are full, they and all further changes go to Lucene's writer, and the next view pays for one refresh.
 *
 * <p>The methods are synchronized, since a merge refreshes the index, and so does another index that needs its memory.
 */
final class LuceneIndex implements SearchIndex, WriterBuffers.Holder {
  /** If the merge threads fall so far behind, the index's own thread merges too, which slows the writes. */
  private static final int SEGMENTS_MAX = 64;

  private final HeldDocuments.Schema schema;
  private final DocumentReader reader;
  private final MessageDigest digest = LuceneLayout.digest();
  private final IndexFiles files;
  private final WriterBuffers buffers;
  private final IndexMerges merges;
  /** Empty unless the files {@linkplain IndexFiles#isRefreshed are refreshed}. */
  private final HeldChanges recent = new HeldChanges();
  /** What another thread has met; null: nothing. */
  private RuntimeException failure;
  private boolean isClosed;
  private volatile boolean hasMerged;

  private LuceneIndex(IndexSpec index, IndexFiles files, WriterBuffers buffers, IndexMerges merges) {
    this.files = files;
    this.buffers = buffers;
    this.merges = merges;
    reader = new DocumentReader(index);
    schema = new HeldDocuments.Schema(index, reader.layout(), SegmentVectors.ARITHMETIC);
  }

  static SearchIndex open(IndexSpec index, Path folder, MappingBudget mappings, FileLinks links, WriterBuffers buffers,
      MergeThreads threads) {
    IndexMerges merges = new IndexMerges(index, threads);
    LuceneIndex opened = new LuceneIndex(index, IndexFiles.open(index, folder, mappings, links, merges), buffers,
        merges);
    merges.afterEach(opened::dropMergedSegments);
    return opened;
  }

  @Override
  public void update(Key key, Tx rows) {
    DocumentValues values = reader.read(key, rows);
    IndexFiles.Version next = values == null
        ? null
        : new IndexFiles.Version(values.fingerprint(digest), values.deadlines());
    change(() -> {
      if (!files.isRefreshed()) write(key, values, next);
      else if (hold(key, values, next)) handOver();
    });
    buffers.grow(this, this::heapBytes);
    if (files.refreshed().segments().size() > SEGMENTS_MAX && merges.runNext()) dropMergedSegments();
  }

  /** Notes a change in the heap. True: there is no room for more. */
  private boolean hold(Key key, DocumentValues values, IndexFiles.Version next) throws IOException {
    HeldChanges.Added held = recent.added(key);
    if (held == null && files.find(key) instanceof DocumentFinder.Found found) {
      Deadlines present = recent.amended(found.number()) instanceof HeldChanges.Amendment amendment
          ? amendment.deadlines()
          : found.deadlines();
      boolean stays = next != null && next.fingerprint() == found.fingerprint();
      Deadlines wanted = stays ? next.deadlines() : HeldChanges.HIDDEN;
      if (!wanted.equals(present)) recent.amend(found.number(), key, wanted);
      if (stays) return recent.isFull();
    }
    if (next == null) {
      recent.put(key, null);
    } else {
      boolean stays = held != null && held.fingerprint() == next.fingerprint();
      IndexedDocument document = stays ? held.held().document() : reader.analyze(values);
      recent.put(key, new HeldChanges.Added(new HeldDocument(document, next.deadlines()), next.fingerprint()));
    }
    return recent.isFull();
  }

  private void write(Key key, DocumentValues values, IndexFiles.Version next) throws IOException {
    IndexFiles.Version present = files.version(key);
    if (Objects.equals(present, next)) return;
    if (present != null && next != null && present.fingerprint() == next.fingerprint()) {
      files.retime(key, next.deadlines());
      return;
    }
    if (present != null) files.delete(key);
    if (next != null) files.add(new HeldDocument(reader.analyze(values), next.deadlines()), next.fingerprint());
  }

  /** Tells the writer of the recent changes. */
  private void handOver() throws IOException {
    for (HeldChanges.Amendment amendment : recent.amended()) {
      Key key = amendment.key();
      if (amendment.deadlines().equals(HeldChanges.HIDDEN)) files.delete(key);
      else files.retime(key, amendment.deadlines());
    }
    for (HeldChanges.Added added : recent.added()) files.add(added.held(), added.fingerprint());
    recent.clear();
  }

  private void refresh() throws IOException {
    handOver();
    files.refresh();
    buffers.release(this);
  }

  private synchronized void change(LuceneFailures.Step step) {
    if (failure != null) throw failure;
    LuceneFailures.run(files.refreshed().reader(), step);
  }

  private synchronized long heapBytes() {
    return isClosed || failure != null
        ? 0
        : recent.heapBytes() + LuceneFailures.get(files.refreshed().reader(), files::heapBytes);
  }

  @Override
  public synchronized void makeRoom() {
    try {
      if (!isClosed) change(this::refresh);
    } catch (RuntimeException met) {
      failure = met;
    }
    buffers.release(this);
  }

  /** While the writer has changes, a refresh will come anyway, and an early one would only make another small segment. */
  private synchronized void dropMergedSegments() {
    hasMerged = true;
    if (files.isRefreshed()) makeRoom();
  }

  @Override
  public void delete(KeyRange range) {
    change(() -> {
      handOver();
      files.delete(range);
      buffers.release(this);
    });
  }

  @Override
  public synchronized SearchView view() {
    change(() -> {
      if (!files.isRefreshed()) refresh();
    });
    return new LuceneView(schema, files::refreshed, new HeldDocuments(schema, recent.copyOfAdded()),
        recent.copyOfAmended());
  }

  @Override
  public void commit(byte[] record) {
    change(() -> {
      refresh();
      files.commit(record);
      hasMerged = false;
    });
  }

  @Override
  public boolean hasMergedSinceCommit() { return hasMerged; }

  @Override
  public byte[] committedRecord() { return files.committedRecord(); }

  @Override
  public synchronized void close() {
    if (isClosed) return;
    isClosed = true;
    recent.clear();
    try {
      files.close();
    } catch (IOException met) {
      throw new UncheckedIOException(met);
    } finally {
      buffers.release(this);
    }
  }
}
