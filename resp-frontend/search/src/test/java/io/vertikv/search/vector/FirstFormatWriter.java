package io.vertikv.search.vector;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsFormat;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.NoLockFactory;

/** Writes graphs as release 1.1.0 did: with Lucene's builder, under the name of {@link FirstGraphFormat}. */
public final class FirstFormatWriter extends KnnVectorsFormat {
  private FirstFormatWriter(String name) {
    super(name);
  }

  /** Rewrites a closed index as one segment of that format. */
  public static void convert(Path folder) throws IOException {
    convert(folder, FirstGraphFormat.NAME);
  }

  /** The same under a name that no reader of this release has. */
  public static void convertToUnknown(Path folder) throws IOException {
    convert(folder, "Unknown");
  }

  private static void convert(Path folder, String name) throws IOException {
    try (Directory files = FSDirectory.open(folder, NoLockFactory.INSTANCE);
        DirectoryReader present = DirectoryReader.open(files)) {
      Map<String, String> data = new HashMap<>(SegmentInfos.readLatestCommit(files).getUserData());
      try (IndexWriter writer = new IndexWriter(files, new IndexWriterConfig(null)
          .setOpenMode(IndexWriterConfig.OpenMode.CREATE)
          .setCodec(new VectorCodec(_ -> new FirstFormatWriter(name))))) {
        writer
            .addIndexes(present.leaves().stream().map(leaf -> (CodecReader) leaf.reader()).toArray(CodecReader[]::new));
        writer.setLiveCommitData(data.entrySet());
      }
    }
  }

  /** Whether the last commit has a graph of that format. */
  public static boolean isIn(Path folder) throws IOException {
    try (Directory files = FSDirectory.open(folder, NoLockFactory.INSTANCE);
        DirectoryReader present = DirectoryReader.open(files)) {
      return present.leaves().stream().anyMatch(leaf -> FirstGraphFormat.isIn(leaf.reader().getFieldInfos()));
    }
  }

  @Override
  public KnnVectorsWriter fieldsWriter(SegmentWriteState state) throws IOException {
    return new Lucene99HnswVectorsFormat(16, 40).fieldsWriter(state);
  }

  @Override
  public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
    return new Lucene99HnswVectorsFormat().fieldsReader(state);
  }

  @Override
  public int getMaxDimensions(String field) {
    return Integer.MAX_VALUE;
  }
}
