package io.vertikv.search.lucene;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.index.VectorOptions;
import io.vertikv.redis.type.Key;
import io.vertikv.search.document.Deadlines;
import io.vertikv.search.index.DamagedIndex;
import io.vertikv.search.match.HeldDocument;
import io.vertikv.search.vector.VectorCodec;
import io.vertikv.store.bytes.KeyRange;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.lucene.document.Field;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.util.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lucene's writer and reader of one index, and what the writer has been told since the last refresh. For one thread at a time.
 * A commit has the version of the {@link LuceneLayout}, and the store's record in Base64.
 */
final class IndexFiles implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(IndexFiles.class);
  private static final String LAYOUT = "layout";
  private static final String RECORD = "record";
  /** Never reached: {@link WriterBuffers} decides when to flush. */
  private static final int BUFFER_MIB = 1024;
  /** The checksums of a larger index would delay a start for seconds. The store compares them later. */
  private static final long VERIFIED_BYTES_MAX = 1L << 30;
  private static final int WRITTEN_BYTES = 200;

  /** What a key has in the writer. */
  record Version(long fingerprint, Deadlines deadlines) {}

  private static final Version DELETED = new Version(0, HeldChanges.HIDDEN);

  private final IndexWriter writer;
  private final LuceneLayout layout;
  private final byte[] committedRecord;
  private final Map<Key, Version> written = new HashMap<>();
  private long writtenBytes;
  private volatile RefreshedReader refreshed;
  private DocumentFinder finder;

  private IndexFiles(IndexSpec index, IndexWriter writer, DirectoryReader reader) throws IOException {
    this.writer = writer;
    layout = new LuceneLayout(index);
    Map<String, String> data = commitData(writer);
    committedRecord = data.isEmpty() ? null : Base64.getDecoder().decode(data.get(RECORD));
    refreshed = LuceneFailures.get(reader, () -> RefreshedReader.of(reader, List.of()));
    if (refreshed.diskBytes() <= VERIFIED_BYTES_MAX) LuceneFailures.verify(reader);
    finder = new DocumentFinder(refreshed);
  }

  static IndexFiles open(IndexSpec index, Path folder, MappingBudget mappings, FileLinks links, IndexMerges merges) {
    List<Closeable> opened = new ArrayList<>();
    try {
      IndexDirectory directory = new IndexDirectory(folder, mappings, links);
      opened.addFirst(directory);
      IndexWriter writer = new IndexWriter(directory, config(index, merges));
      opened.addFirst(writer);
      clearOtherLayout(index, writer);
      DirectoryReader reader = DirectoryReader.open(writer);
      opened.addFirst(reader);
      IndexFiles files = new IndexFiles(index, writer, reader);
      writer.maybeMerge();
      opened.clear();
      return files;
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    } catch (IllegalArgumentException | IndexOutOfBoundsException | NegativeArraySizeException | AssertionError odd) {
      // Lucene finds formats by the names in the files, and reads some lengths before it compares a checksum.
      throw new DamagedIndex(odd.toString(), odd);
    } finally {
      IOUtils.closeWhileHandlingException(opened);
    }
  }

  private static Map<String, String> commitData(IndexWriter writer) {
    Map<String, String> data = new HashMap<>();
    writer.getLiveCommitData().forEach(entry -> data.put(entry.getKey(), entry.getValue()));
    return data;
  }

  /** Such files are no damage. Without a record the store builds the index, and the commit frees their space before that. */
  private static void clearOtherLayout(IndexSpec index, IndexWriter writer) throws IOException {
    Map<String, String> data = commitData(writer);
    if (data.isEmpty() || LuceneLayout.VERSION.equals(data.get(LAYOUT))) return;
    LOG.info("index {} has the files of another release, and is built again from the rows", index.name());
    writer.deleteAll();
    writer.setLiveCommitData(List.of());
    writer.commit();
  }

  private static IndexWriterConfig config(IndexSpec index, IndexMerges merges) {
    VectorCodec codec = new VectorCodec(name -> {
      VectorOptions options = index.fields().get(LuceneLayout.Part.field(name)).vector();
      return VectorCodec.hnsw(options.links(), options.buildEffort());
    });
    return new IndexWriterConfig(null).setCodec(codec).setCommitOnClose(false).setRAMBufferSizeMB(BUFFER_MIB)
        .setMergePolicy(merges.policy()).setMergeScheduler(merges).setMaxFullFlushMergeWaitMillis(0);
  }

  byte[] committedRecord() { return committedRecord; }

  /** Any thread. */
  RefreshedReader refreshed() { return refreshed; }

  /** Whether the reader has all that the writer was told. */
  boolean isRefreshed() { return written.isEmpty(); }

  /** As of the last refresh; null: it had no document. */
  DocumentFinder.Found find(Key key) throws IOException {
    return finder.find(key);
  }

  /** Null: it has no document. */
  Version version(Key key) throws IOException {
    if (written.get(key) instanceof Version version) return version.equals(DELETED) ? null : version;
    return find(key) instanceof DocumentFinder.Found found ? new Version(found.fingerprint(), found.deadlines()) : null;
  }

  /** The key must have no document. */
  void add(HeldDocument held, long fingerprint) throws IOException {
    writer.addDocument(layout.fields(held, fingerprint));
    note(held.key(), new Version(fingerprint, held.deadlines()));
  }

  void delete(Key key) throws IOException {
    writer.deleteDocuments(LuceneLayout.id(key.name()));
    note(key, DELETED);
  }

  /** Changes the deadlines of a key that has a document, and leaves the terms and vectors alone. */
  void retime(Key key, Deadlines deadlines) throws IOException {
    Version present = version(key);
    // Each field with changes adds three files to its segment.
    Field[] before = LuceneLayout.deadlines(present.deadlines);
    Field[] after = LuceneLayout.deadlines(deadlines);
    for (int i = 0; i < after.length; i++) {
      if (!after[i].numericValue().equals(before[i].numericValue()))
        writer.updateDocValues(LuceneLayout.id(key.name()), after[i]);
    }
    note(key, new Version(present.fingerprint, deadlines));
  }

  private void note(Key key, Version version) {
    if (written.put(new Key(key.db(), key.name()), version) == null) writtenBytes += WRITTEN_BYTES + key.name().length;
  }

  void delete(KeyRange range) throws IOException {
    writer.deleteDocuments(new HeaderRanges(List.of(range)));
    refresh();
  }

  long heapBytes() { return isRefreshed() ? 0 : writtenBytes + writer.ramBytesUsed(); }

  void refresh() throws IOException {
    DirectoryReader reader = DirectoryReader.openIfChanged(refreshed.reader(), writer);
    written.clear();
    writtenBytes = 0;
    if (reader == null) return;
    DirectoryReader unused = reader;
    try {
      RefreshedReader next = LuceneFailures.get(reader, () -> RefreshedReader.of(reader, refreshed.segments()));
      unused = refreshed.reader();
      refreshed = next;
      finder = new DocumentFinder(next);
    } finally {
      unused.decRef();
    }
  }

  void commit(byte[] record) throws IOException {
    writer.setLiveCommitData(
        new TreeMap<>(Map.of(LAYOUT, LuceneLayout.VERSION, RECORD, Base64.getEncoder().encodeToString(record)))
            .entrySet());
    writer.commit();
    writer.maybeMerge();
  }

  /** Drops what was not committed. Views keep their files open. */
  @Override
  public void close() throws IOException {
    IOUtils.close(refreshed.reader()::decRef, writer::rollback, writer.getDirectory());
  }
}
