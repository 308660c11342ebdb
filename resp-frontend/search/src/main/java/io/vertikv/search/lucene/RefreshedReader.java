package io.vertikv.search.lucene;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.search.IndexSearcher;

/** The files of an index as of one refresh. A document's <em>number</em> counts through all segments. */
record RefreshedReader(DirectoryReader reader, IndexSearcher searcher, List<IndexSegment> segments) {
  /** @param earlier the segments of the last refresh */
  static RefreshedReader of(DirectoryReader reader, List<IndexSegment> earlier) throws IOException {
    Map<String, IndexSegment> known = new HashMap<>();
    for (IndexSegment segment : earlier) known.put(segment.reader().getSegmentName(), segment);
    List<IndexSegment> segments = new ArrayList<>();
    for (LeafReaderContext leaf : reader.leaves()) {
      SegmentReader segment = (SegmentReader) leaf.reader();
      segments.add(new IndexSegment(segment, known.get(segment.getSegmentName())));
    }
    IndexSearcher searcher = new IndexSearcher(reader);
    searcher.setQueryCache(null);
    return new RefreshedReader(reader, searcher, segments);
  }

  /** The number of a segment's first document. */
  int base(int segment) { return reader.leaves().get(segment).docBase; }

  long diskBytes() { return segments.stream().mapToLong(IndexSegment::diskBytes).sum(); }
}
