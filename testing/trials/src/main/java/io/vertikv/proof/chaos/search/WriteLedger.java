package io.vertikv.proof.chaos.search;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The writes of some documents, in the order of one logical clock. Each document has one writer at a time. Thread-safe.
 *
 * <p>A read may see the last write that was acknowledged before the read began, any later write that began before the read ended, and any
 * write whose outcome is unknown, because that may take effect at any time.
 */
final class WriteLedger {
  private static final long NEVER = Long.MAX_VALUE;

  /** A write that was sent. */
  static final class Entry {
    private final DocumentVersion state;
    private final long began;
    private long acknowledged = NEVER;

    private Entry(DocumentVersion state, long began) {
      this.state = state;
      this.began = began;
    }

    DocumentVersion state() {
      return state;
    }
  }

  /** @param ordered the acknowledged writes, and at the end the write that is under way */
  private record Writes(List<Entry> ordered, List<Entry> unknown) {}

  private final List<Writes> documents = new ArrayList<>();
  /** When the reads began that are under way. */
  private final NavigableSet<Long> openReads = new TreeSet<>();
  private long clock;
  private int versions;
  private DocumentVersion newest;

  /** @param states of the documents 0, 1 and so on */
  WriteLedger(List<DocumentVersion> states) {
    for (DocumentVersion state : states) {
      Entry entry = new Entry(state, 0);
      entry.acknowledged = 0;
      documents.add(new Writes(new ArrayList<>(List.of(entry)), new ArrayList<>()));
      versions = Math.max(versions, state.version());
    }
    newest = states.getFirst();
  }

  int documents() {
    return documents.size();
  }

  /** Call it before a read is sent, and after its reply. */
  synchronized long now() {
    return ++clock;
  }

  /** Returns {@link #now}, for a read that may overlap {@link #forgetReplaced}. */
  synchronized long beginRead() {
    openReads.add(now());
    return clock;
  }

  synchronized void endRead(long began) {
    openReads.remove(began);
  }

  /** Drops the writes that neither an open read nor a later one may see. */
  synchronized void forgetReplaced() {
    long oldestRead = openReads.isEmpty() ? now() : openReads.first();
    for (Writes writes : documents)
      while (writes.ordered.size() > 1 && writes.ordered.get(1).acknowledged < oldestRead) writes.ordered.removeFirst();
  }

  /** What the last acknowledged write of any document has left. */
  synchronized DocumentVersion newest() {
    return newest;
  }

  /** Call it before the write is sent. */
  synchronized Entry begin(int document, boolean deletes) {
    List<Entry> ordered = documents.get(document).ordered;
    ordered.add(new Entry(deletes ? ordered.getLast().state.deleted() : DocumentVersion.written(document, ++versions),
        now()));
    return ordered.getLast();
  }

  synchronized void acknowledged(Entry write) {
    write.acknowledged = now();
    newest = write.state;
  }

  synchronized void refused(Entry write) {
    documents.get(write.state.document()).ordered.removeLast();
  }

  synchronized void unknown(Entry write) {
    Writes writes = documents.get(write.state.document());
    writes.unknown.add(writes.ordered.removeLast());
  }

  /** The states that a read between these two moments may see. */
  synchronized List<DocumentVersion> possible(int document, long began, long ended) {
    Writes writes = documents.get(document);
    List<DocumentVersion> states = new ArrayList<>();
    for (Entry write : writes.ordered.reversed()) {
      if (write.began < ended) states.add(write.state);
      if (write.acknowledged < began) break;
    }
    for (Entry write : writes.unknown) if (write.began < ended) states.add(write.state);
    return states;
  }
}
