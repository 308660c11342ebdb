package io.vertikv.search.naive;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Key;
import io.vertikv.search.document.DocumentReader;
import io.vertikv.search.document.DocumentValues;
import io.vertikv.search.index.IndexStorage;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.match.HeldDocument;
import io.vertikv.search.match.HeldDocuments;
import io.vertikv.search.query.VectorArithmetic;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Keeps the commits of its indexes in the heap. Deterministic. */
public final class NaiveStorage implements IndexStorage {
  /** The documents are ordered by their headers. */
  private record Commit(NavigableMap<Bytes, HeldDocument> documents, byte[] record) {}

  private final Map<Long, Commit> commits = new TreeMap<>();
  private int crashes;

  @Override
  public synchronized SearchIndex open(IndexSpec definition) {
    return new NaiveIndex(definition, commits.computeIfAbsent(definition.id(), _ -> new Commit(new TreeMap<>(), null)));
  }

  @Override
  public synchronized void discard(long id) { commits.remove(id); }

  @Override
  public synchronized List<Long> ids() { return List.copyOf(commits.keySet()); }

  /** Forgets what was not committed. The indexes that are open can commit no more. */
  public synchronized void crash() {
    crashes++;
  }

  /** A storage with the same commits, as in a copy of the folder. */
  public synchronized NaiveStorage copy() {
    NaiveStorage copy = new NaiveStorage();
    copy.commits.putAll(commits);
    return copy;
  }

  private synchronized void store(long id, Commit commit, int crashesAtOpen) {
    if (crashes != crashesAtOpen)
      throw new UncheckedIOException(new IOException("the index was opened before a crash"));
    commits.put(id, commit);
  }

  private final class NaiveIndex implements SearchIndex {
    private final HeldDocuments.Schema schema;
    private final DocumentReader reader;
    private final NavigableMap<Bytes, HeldDocument> documents;
    private final byte[] committedRecord;
    private final int crashesAtOpen = crashes;

    NaiveIndex(IndexSpec index, Commit commit) {
      reader = new DocumentReader(index);
      schema = new HeldDocuments.Schema(index, reader.layout(), VectorArithmetic.PLAIN);
      documents = new TreeMap<>(commit.documents());
      committedRecord = commit.record();
    }

    @Override
    public void update(Key key, Tx rows) {
      DocumentValues values = reader.read(key, rows);
      if (values == null) documents.remove(Bytes.of(key.header()));
      else documents.put(Bytes.of(key.header()), new HeldDocument(reader.analyze(values), values.deadlines()));
    }

    @Override
    public void delete(KeyRange range) { documents.keySet().removeIf(header -> range.contains(header.array())); }

    @Override
    public SearchView view() { return new NaiveView(new HeldDocuments(schema, List.copyOf(documents.values()))); }

    @Override
    public void commit(byte[] record) {
      store(schema.index().id(), new Commit(new TreeMap<>(documents), record), crashesAtOpen);
    }

    @Override
    public byte[] committedRecord() { return committedRecord; }

    @Override
    public void close() { documents.clear(); }
  }
}
