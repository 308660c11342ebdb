package io.vertikv.search.vector;

import java.io.IOException;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.hnsw.FlatVectorsReader;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.IndexFileNames;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.search.AcceptDocs;
import org.apache.lucene.search.KnnCollector;
import org.apache.lucene.store.DataAccessHint;
import org.apache.lucene.store.FileDataHint;
import org.apache.lucene.store.FileTypeHint;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.util.IOUtils;

/** The files of a {@link GroupedGraphFormat}. {@link SegmentGraph} searches them. */
final class GraphFieldReader extends KnnVectorsReader {
  private final FlatVectorsReader vectors;
  private final IndexInput file;

  private GraphFieldReader(FlatVectorsReader vectors, IndexInput file) {
    this.vectors = vectors;
    this.file = file;
  }

  static GraphFieldReader open(SegmentReadState state) throws IOException {
    SegmentReadState random = forRandomReads(state);
    IndexInput file = state.directory.openInput(
        IndexFileNames.segmentFileName(state.segmentInfo.name, state.segmentSuffix, GroupedGraphFormat.EXTENSION),
        random.context);
    IndexInput unused = file;
    try {
      CodecUtil.checkIndexHeader(file, GroupedGraphFormat.NAME, GroupedGraphFormat.VERSION, GroupedGraphFormat.VERSION,
          state.segmentInfo.getId(), state.segmentSuffix);
      CodecUtil.retrieveChecksum(file);
      GraphFieldReader reader = new GraphFieldReader(GroupedGraphFormat.VECTORS.fieldsReader(random), file);
      unused = null;
      return reader;
    } finally {
      IOUtils.closeWhileHandlingException(unused);
    }
  }

  static SegmentReadState forRandomReads(SegmentReadState state) {
    return state.withHints(FileTypeHint.DATA, FileDataHint.KNN_VECTORS, DataAccessHint.RANDOM);
  }

  /** For one thread. */
  GraphFile graph() throws IOException {
    return new GraphFile(file.randomAccessSlice(0, file.length()), file.length() - CodecUtil.footerLength());
  }

  @Override
  public FloatVectorValues getFloatVectorValues(String field) throws IOException {
    return vectors.getFloatVectorValues(field);
  }

  @Override
  public FloatVectorValues getFloatVectorValues(String field, DataAccessHint hint) throws IOException {
    return vectors.getFloatVectorValues(field, hint);
  }

  @Override
  public ByteVectorValues getByteVectorValues(String field) throws IOException {
    return vectors.getByteVectorValues(field);
  }

  @Override
  public void search(String field, float[] target, KnnCollector collector, AcceptDocs accepted) {
    throw new UnsupportedOperationException("SegmentGraph searches this format");
  }

  @Override
  public void search(String field, byte[] target, KnnCollector collector, AcceptDocs accepted) {
    throw new UnsupportedOperationException("SegmentGraph searches this format");
  }

  @Override
  public KnnVectorsReader getMergeInstance() throws IOException {
    return new GraphFieldReader(vectors.getMergeInstance(), file);
  }

  @Override
  public void finishMerge() throws IOException {
    vectors.finishMerge();
  }

  @Override
  public void checkIntegrity() throws IOException {
    vectors.checkIntegrity();
    CodecUtil.checksumEntireFile(file);
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(vectors, file);
  }
}
