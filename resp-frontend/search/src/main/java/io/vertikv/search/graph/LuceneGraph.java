package io.vertikv.search.graph;

import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.search.index.DamagedIndex;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.vector.FirstGraphFormat;
import io.vertikv.search.vector.ScaledBytes;
import io.vertikv.search.vector.VectorCodec;
import io.vertikv.search.vector.VectorQuery;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.apache.lucene.document.KnnByteVectorField;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.IndexWriterConfig.OpenMode;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.MMapDirectory;
import org.apache.lucene.store.NoLockFactory;
import org.apache.lucene.util.IOSupplier;
import org.apache.lucene.util.IOUtils;

/**
 * A graph as a Lucene index of {@link ScaledBytes}. Each change has a writer of its own and ends with a commit, so a graph
 * holds heap only while it is changed. The commit's user data has the key's header and the {@link Coverage}.
 */
final class LuceneGraph implements StoredGraph {
  private static final String HEADER = "header";
  private static final String GENERATION = "generation";
  private static final String LAST_ID = "lastId";
  private static final String PRUNED_AT = "prunedAt";
  /** A change takes at most this share of the store's work memory. */
  private static final int MEMORY_SHARE = 4;
  private static final long WRITER_BYTES = 1 << 20;
  /** These two bound the time for which new vectors stay outside of the graph. */
  private static final int BATCH_VECTORS_MAX = 16_384;
  private static final int SEGMENT_VECTORS_MAX = 262_144;
  private static final int LINKS_MAX = 512;

  private final Directory directory;
  private final byte[] header;
  private final SearchMemory memory;
  /** Null: nothing was published, or it is closed. */
  private volatile GraphReader reader;
  private volatile boolean stopsCompacting;

  private LuceneGraph(Directory directory, byte[] header, SearchMemory memory) {
    this.directory = directory;
    this.header = header;
    this.memory = memory;
  }

  /** Damaged files make Lucene throw exceptions of many kinds. A mapped page that cannot be read gives an error. */
  static <T> T attempt(IOSupplier<T> work) {
    try {
      return work.get();
    } catch (IOException | RuntimeException | InternalError failure) {
      throw new DamagedIndex("the files of a graph cannot be used: " + failure, failure);
    }
  }

  /** The node's data folder is locked already. */
  private static Directory directoryAt(Path folder) throws IOException {
    VectorCodec.prepare();
    MMapDirectory directory = new MMapDirectory(folder, NoLockFactory.INSTANCE);
    // In a group, the files that a writer has opened would stay mapped as long as the reader has their segment.
    directory.setGroupingFunction(MMapDirectory.NO_GROUPING);
    return directory;
  }

  static byte[] headerIn(Path folder) {
    return attempt(() -> {
      try (Directory files = directoryAt(folder)) {
        return HexFormat.of().parseHex(SegmentInfos.readLatestCommit(files).getUserData().get(HEADER));
      }
    });
  }

  /** Verifies the checksums of all files. */
  static StoredGraph open(Path folder, byte[] header, SearchMemory memory) {
    LuceneGraph graph = new LuceneGraph(attempt(() -> directoryAt(folder)), header, memory);
    try {
      return attempt(() -> {
        if (!DirectoryReader.indexExists(graph.directory)) return graph;
        for (LeafReaderContext segment : graph.refresh().documents().leaves()) segment.reader().checkIntegrity();
        return graph;
      });
    } catch (DamagedIndex damaged) {
      graph.close();
      throw damaged;
    }
  }

  private GraphReader refresh() throws IOException {
    GraphReader old = reader;
    Map<String, String> data = SegmentInfos.readLatestCommit(directory).getUserData();
    Coverage coverage = new Coverage(Long.parseLong(data.get(GENERATION)), Long.parseLong(data.get(LAST_ID)),
        Long.parseLong(data.get(PRUNED_AT)));
    DirectoryReader next = old == null
        ? DirectoryReader.open(directory)
        : DirectoryReader.openIfChanged(old.documents());
    if (next == null) return old;
    reader = new GraphReader(next, coverage);
    if (old != null) old.documents().decRef();
    return reader;
  }

  @Override
  public Coverage coverage() {
    GraphReader now = reader;
    return now == null ? Coverage.NONE : now.coverage();
  }

  @Override
  public long size() {
    return reader == null ? 0 : reader.documents().numDocs();
  }

  @Override
  public PrimitiveIterator.OfLong ids() {
    return reader == null ? LongStream.empty().iterator() : reader.ids();
  }

  @Override
  public Hits nearest(float[] direction, int count) {
    GraphReader now = reader;
    while (now != null && !now.documents().tryIncRef()) now = reader;
    GraphReader held = now;
    return held == null ? null : attempt(() -> {
      try {
        return held.nearest(VectorQuery.scaledForSet(direction), count);
      } finally {
        held.documents().decRef();
      }
    });
  }

  /** The most that a build holds for each vector: its links, and objects. */
  private static long nodeBytes(GraphedValue value) {
    return 20L * Math.min(value.links(), LINKS_MAX) + 120;
  }

  private long vectorsMax(long bytesEach, long limit) {
    return Math.clamp((memory.bytesMax() / MEMORY_SHARE - WRITER_BYTES) / bytesEach, 1, limit);
  }

  @Override
  public Change change(GraphedValue value, long additions) {
    long bytesEach = nodeBytes(value) + value.dimensions();
    long room = Math.min(additions, vectorsMax(bytesEach, BATCH_VECTORS_MAX));
    return begin(value, room, room * bytesEach, null);
  }

  @Override
  public Compaction compact(GraphedValue value, boolean thorough) {
    if (reader == null) return Compaction.NEEDLESS;
    if (stopsCompacting) return Compaction.POSTPONED;
    List<LeafReaderContext> segments = reader.documents().leaves();
    long vectorsMax = vectorsMax(nodeBytes(value), SEGMENT_VECTORS_MAX);
    SegmentRuns.Run run = SegmentRuns.choose(segments.stream().mapToInt(each -> each.reader().numDocs()).toArray(),
        segments.stream().mapToInt(each -> each.reader().maxDoc()).toArray(), vectorsMax, thorough);
    if (run == null) run = firstOutdated(segments, vectorsMax);
    if (run == null) return Compaction.NEEDLESS;
    try (Writing merge = begin(value, 0, run.vectors() * nodeBytes(value), run)) {
      if (merge == null) return Compaction.POSTPONED;
      attempt(() -> {
        merge.writer.maybeMerge();
        return null;
      });
      merge.publish(coverage());
      return Compaction.ADVANCED;
    } catch (DamagedIndex failure) {
      if (stopsCompacting) return Compaction.POSTPONED;
      throw failure;
    }
  }

  /** Null: all graphs have the present format, or are too large for the memory of a merge. */
  private static SegmentRuns.Run firstOutdated(List<LeafReaderContext> segments, long vectorsMax) {
    return segments.stream().filter(each -> each.reader().numDocs() <= vectorsMax)
        .filter(each -> FirstGraphFormat.isIn(each.reader().getFieldInfos())).findFirst()
        .map(each -> new SegmentRuns.Run(each.ord, each.ord + 1, each.reader().numDocs())).orElse(null);
  }

  /** Null: there is no memory. @param merge null: none */
  private Writing begin(GraphedValue value, long room, long vectorBytes, SegmentRuns.Run merge) {
    long bytes = WRITER_BYTES + vectorBytes;
    if (!memory.take(bytes)) return null;
    BooleanSupplier isCancelled = () -> merge != null && stopsCompacting;
    IndexWriterConfig config = new IndexWriterConfig(null).setCommitOnClose(false)
        // If the files are gone, a new index would claim to have all earlier vectors.
        .setOpenMode(reader == null ? OpenMode.CREATE : OpenMode.APPEND)
        .setCodec(new VectorCodec(_ -> VectorCodec.hnsw(value.links(), value.buildEffort(), isCancelled)))
        .setMergePolicy(new SegmentRuns(merge)).setMergeScheduler(new SerialMergeScheduler())
        .setMaxBufferedDocs(BATCH_VECTORS_MAX).setRAMBufferSizeMB(IndexWriterConfig.DISABLE_AUTO_FLUSH);
    try {
      return new Writing(attempt(() -> new IndexWriter(directory, config)), room, bytes);
    } catch (DamagedIndex failure) {
      memory.giveBack(bytes);
      throw failure;
    }
  }

  private final class Writing implements Change {
    private final IndexWriter writer;
    private final long room;
    private final long takenBytes;

    Writing(IndexWriter writer, long room, long takenBytes) {
      this.writer = writer;
      this.room = room;
      this.takenBytes = takenBytes;
    }

    @Override
    public long room() {
      return room;
    }

    @Override
    public void add(long id, float[] direction) {
      attempt(() -> writer.addDocument(List.of(new NumericDocValuesField(GraphReader.ID, id),
          new KnnByteVectorField(GraphReader.VECTOR, ScaledBytes.of(direction),
              VectorSimilarityFunction.DOT_PRODUCT))));
    }

    @Override
    public void remove(long[] ids) {
      attempt(() -> writer.deleteDocuments(NumericDocValuesField.newSlowSetQuery(GraphReader.ID, ids)));
    }

    @Override
    public void publish(Coverage coverage) {
      attempt(() -> {
        writer.setLiveCommitData(List.of(Map.entry(HEADER, HexFormat.of().formatHex(header)),
            Map.entry(GENERATION, Long.toString(coverage.generation())),
            Map.entry(LAST_ID, Long.toString(coverage.lastId())),
            Map.entry(PRUNED_AT, Long.toString(coverage.prunedAt()))));
        writer.commit();
        return refresh();
      });
    }

    @Override
    public void close() {
      IOUtils.closeWhileHandlingException(writer);
      memory.giveBack(takenBytes);
    }
  }

  @Override
  public void stopCompacting() {
    stopsCompacting = true;
  }

  /** Nothing is unwritten, so a failure to close loses nothing. */
  @Override
  public void close() {
    GraphReader old = reader;
    reader = null;
    IOUtils.closeWhileHandlingException(old == null ? null : old.documents(), directory);
  }
}
