package io.vertikv.search.lucene;

import io.vertikv.redis.type.Key;
import io.vertikv.search.document.Deadlines;
import java.io.IOException;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BytesRef;

/** Finds the documents of keys in the files. For one thread at a time. */
final class DocumentFinder {
  record Found(int number, long fingerprint, Deadlines deadlines) {}

  private final RefreshedReader files;
  private final TermsEnum[] ids;

  DocumentFinder(RefreshedReader files) {
    this.files = files;
    ids = new TermsEnum[files.segments().size()];
  }

  /** Null: it has none. */
  Found find(Key key) throws IOException {
    BytesRef id = LuceneLayout.id(key.name()).bytes();
    for (int i = 0; i < ids.length; i++) {
      IndexSegment segment = files.segments().get(i);
      if (ids[i] == null) ids[i] = segment.reader().terms(LuceneLayout.ID).iterator();
      if (!ids[i].seekExact(id)) continue;
      PostingsEnum versions = ids[i].postings(null, PostingsEnum.NONE);
      for (int doc = versions.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = versions.nextDoc()) {
        if (!segment.isLive(doc)) continue;
        return new Found(files.base(i) + doc, segment.value(LuceneLayout.FINGERPRINT, doc, 0),
            new Deadlines(segment.value(LuceneLayout.KEY_DEADLINE, doc, Deadlines.NEVER),
                segment.value(LuceneLayout.FIELD_DEADLINE, doc, Deadlines.NEVER)));
      }
    }
    return null;
  }
}
