package io.vertikv.redis.series;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.datatype.ModuleType;
import io.vertikv.redis.datatype.RowSample;
import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Time series, for the rest of the server. */
public final class SeriesType implements ModuleType {
  /** Converting a sample to or from Redis' form takes so many times the work of reading it. */
  private static final int RDB_WORK = 4;

  @Override
  public ValueType tag() { return Series.TAG; }

  @Override
  public String name() { return "TSDB-TYPE"; }

  @Override
  public String moduleName() { return "timeseries"; }

  @Override
  public Feature feature() { return Feature.TIME_SERIES; }

  @Override
  public List<CommandSpec> commands() { return SeriesCommands.TABLE; }

  @Override
  public long rows(Header header) { return 1 + Series.root(header).map(Subtree::chunks).orElse(0L); }

  @Override
  public long rowBytes(Tx tx, Key key, Header header, long samples) {
    byte[] labelsKey = SeriesRows.labelsKey(key, header.generation());
    byte[] labels = tx.get(labelsKey);
    long perRow = RowSample.bytes(labelsKey, new byte[0]);
    return (labels == null ? 0 : perRow + labels.length)
        + Series.root(header).map(root -> root.bytes() + root.chunks() * perRow).orElse(0L);
  }

  @Override
  public long describedBytes(Header header) { return header.size() * SeriesChanges.SAMPLE_BYTES; }

  @Override
  public void leaveCopiedGarbage(Tx tx, KeyEntry target) {
    Series.find(tx, target).samples.tree().abandonRemoved();
  }

  @Override
  public Header unlinked(Header header) { return Series.unlinked(header); }

  @Override
  public void renamed(Tx tx, Key oldKey, KeyEntry entry) {
    Series series = Series.find(tx, entry);
    if (series.links.isEmpty()) return;
    Compactions.renamed(series, Slice.of(oldKey.name()));
    series.save();
  }

  /** A position is {@code samples before it varint | time of its first sample varint}. */
  @Override
  public Piece readPiece(Tx tx, Key key, Header header, byte[] position) {
    Series series = Series.of(tx, key, header);
    SampleStore store = series.samples;
    ByteReader in = new ByteReader(position.length == 0 ? new byte[2] : position);
    long before = in.varint();
    long from = in.varint();
    ByteWriter out = SeriesPart.begin(before, series.keptFrom(),
        position.length == 0
            ? new SeriesPart.Head(series.name(), series.options, series.labels(), series.links)
            : null);
    long count = 0;
    for (Subtree chunk; (chunk = store.tree().chunkFrom(from)) != null; from = chunk.last() + 1) {
      if (count >= SeriesPart.SAMPLES_TARGET)
        return new Piece(out.finish(), new ByteWriter().varint(before + count).varint(from).finish());
      // Redis' form of the samples is made later, in the same operation.
      tx.execution().spend(chunk.samples() * RDB_WORK / SeriesRows.SAMPLES_PER_ROW);
      out.sized(store.rows().stored(chunk));
      count += chunk.samples();
    }
    if (!store.isEmpty()) out.sized(Chunk.encode(store.tail().decode(new Samples()), 0, store.tail().size()));
    return new Piece(out.finish(), null);
  }

  /** Redis' form may take many times the bytes of the parts. */
  @Override
  public RdbValue read(Tx tx, Key key, Header header, LongConsumer weigh) {
    boolean uncompressed = Series.of(tx, key, header).options.uncompressed();
    weigh.accept(header.size() * (uncompressed ? SeriesRdb.SAMPLE_BYTES : Double.BYTES));
    return ModuleType.super.read(tx, key, header, _ -> {});
  }

  @Override
  public void writePiece(Tx tx, Key key, long index, byte[] bytes) {
    SeriesPart part = SeriesPart.decode(bytes);
    if ((index == 0) != (part.head() != null)) throw GAP;
    Series series = index == 0 ? create(tx, key, part.head()) : Series.existing(tx, key);
    if (part.samplesBefore() > series.samples.size()) throw GAP;
    if (index > 0 && part.samplesBefore() < series.samples.size()) return;
    if (part.samples().size > 0 && !series.samples.isAfterAll(part.samples().times[0])) throw GAP;
    tx.execution().spend((long) part.samples().size * RDB_WORK / SeriesRows.SAMPLES_PER_ROW);
    series.samples.appendAll(part.samples());
    // The number of samples says which part comes next.
    series.saveUntrimmed();
  }

  private static Series create(Tx tx, Key key, SeriesPart.Head head) {
    Series series = new Series(tx, KeyEntry.of(tx, key), head.options());
    series.setLabels(head.labels());
    series.links = head.links();
    return series;
  }

  @Override
  public int rdbVersion() { return SeriesRdb.VERSION; }

  @Override
  public void cut(int rdbVersion, ModuleInput in, Consumer<byte[]> parts) { SeriesRdb.cut(rdbVersion, in, parts); }

  @Override
  public long nextChecksum(long checksum, byte[] part) { return SeriesPart.decode(comparable(part)).addTo(checksum); }

  /** Returns the part without the samples that retention hides. Copies of one series may differ in those, and in nothing else. */
  @Override
  public byte[] comparable(byte[] bytes) {
    SeriesPart part = SeriesPart.decode(bytes);
    part.samples().keepBetween(part.keptFrom(), Long.MAX_VALUE);
    return part.encode();
  }

  @Override
  public ModuleForm.Joiner joiner() { return new SeriesJoiner(); }

  @Override
  public void describe(KeyChange change) { SeriesChanges.describe(change); }

  @Override
  public List<WriteCommand> forRedisReplica(List<WriteCommand> commit) { return ReplicaRules.rewrite(commit); }

  @Override
  public boolean needsWholeCommit(WriteCommand command) { return command.name().equals(SeriesCommands.CREATE_RULE); }
}
