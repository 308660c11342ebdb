package io.vertikv.redis.series;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.EventKind;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.Optional;

/**
 * A time series within a transaction. Changes take effect with {@link #save}.
 *
 * <pre>
 * header, SEGMENTS, whose size is the number of stored samples:
 *   version u8 = 1 | changes of the labels varint | {@link SeriesOptions} | {@link RuleLinks} | {@link SampleStore}
 * </pre>
 */
public final class Series {
  static final ValueType TAG = ValueType.of(11);
  private static final int VERSION = 1;
  private static final CommandError MISSING = SeriesArgs.error("the key does not exist");
  /** Redis' module puts its own code before the usual one. */
  static final CommandError WRONG_TYPE = new CommandError("ERR " + CommandError.WRONG_TYPE.text());

  /** What became of a sample. */
  enum Outcome { APPENDED, INSERTED, IGNORED, TOO_OLD, DUPLICATE }

  final Tx tx;
  final SampleStore samples;
  SeriesOptions options;
  RuleLinks links;
  private final Key key;
  /** Null: the series is only read. */
  private final KeyEntry entry;
  private final long generation;
  /** 0: the series has never had labels. */
  private long labelChanges;

  private Series(Tx tx, Key key, KeyEntry entry, Header header) {
    this.tx = tx;
    this.key = key;
    this.entry = entry;
    generation = header.generation();
    ByteReader in = own(header);
    labelChanges = in.varint();
    options = SeriesOptions.readFrom(in);
    links = RuleLinks.readFrom(in);
    SeriesRows rows = new SeriesRows(tx, key, generation);
    ChunkTree tree = new ChunkTree(rows, in);
    samples = new SampleStore(rows, tree, new Tail(new Slice(header.bytes(), in.position(), in.remaining())));
  }

  /** An empty series for a key that is absent. */
  Series(Tx tx, KeyEntry entry, SeriesOptions options) {
    this.tx = tx;
    this.entry = entry;
    this.options = options;
    key = entry.key();
    generation = tx.newGeneration();
    links = new RuleLinks();
    SeriesRows rows = new SeriesRows(tx, key, generation);
    samples = new SampleStore(rows, new ChunkTree(rows), new Tail());
  }

  private static ByteReader own(Header header) {
    ByteReader in = header.own();
    in.expectVersion(VERSION, "time series");
    return in;
  }

  /** @param header may be null */
  public static boolean isSeries(Header header) {
    return header != null && header.type() == TAG;
  }

  /** Null: the key is absent or of another type. */
  public static Series find(Tx tx, Key key) {
    return find(tx, KeyEntry.of(tx, key));
  }

  static Series find(Tx tx, KeyEntry entry) {
    return isSeries(entry.header()) ? new Series(tx, entry.key(), entry, entry.header()) : null;
  }

  /** @throws CommandError the key is absent or of another type */
  static Series existing(Tx tx, Key key) {
    KeyEntry entry = KeyEntry.of(tx, key);
    if (!isSeries(entry.header())) throw entry.exists() ? WRONG_TYPE : MISSING;
    return find(tx, entry);
  }

  /** For reading a header that the caller has already. */
  static Series of(Tx tx, Key key, Header header) {
    return new Series(tx, key, null, header);
  }

  /** True for the key of each row with labels, which only a change of the labels writes. A row of another type may end the same way. */
  public static boolean isLabelsRow(byte[] bytes, int at, int length) {
    return SeriesRows.isLabelsKey(bytes, at, length);
  }

  /** Returns the header without {@link RuleLinks}; the given object if the header has none. */
  static Header unlinked(Header header) {
    ByteReader in = own(header);
    ByteWriter out = new ByteWriter().u8(VERSION).varint(in.varint());
    SeriesOptions.readFrom(in).writeTo(out);
    if (RuleLinks.readFrom(in).isEmpty()) return header;
    new RuleLinks().writeTo(out);
    return Header.ofParts(header, header.generation(), header.size(), out.followedBy(in.rest()));
  }

  /** Empty: all samples are in the header. */
  static Optional<Subtree> root(Header header) {
    ByteReader in = own(header);
    in.varint();
    SeriesOptions.readFrom(in);
    RuleLinks.readFrom(in);
    return Optional.ofNullable(ChunkTree.readRoot(in));
  }

  public Key key() { return key; }

  Slice name() { return Slice.of(key.name()); }

  public List<Label> labels() {
    return Label.decode(labelChanges == 0 ? null : tx.get(SeriesRows.labelsKey(key, generation)));
  }

  /** @param earlier a state of the same series */
  boolean hasOtherLabelsThan(Series earlier) {
    return labelChanges != earlier.labelChanges;
  }

  void setLabels(List<Label> labels) {
    if (labels.isEmpty() && labelChanges == 0) return;
    labelChanges++;
    if (labels.isEmpty()) tx.delete(SeriesRows.labelsKey(key, generation));
    else tx.put(SeriesRows.labelsKey(key, generation), Label.encode(labels));
  }

  /** The key of the series whose rule may write this one, and which LATEST reads; null: there is none. */
  public Key sourceKey() {
    return links.source == null ? null : partnerKey(links.source);
  }

  Key partnerKey(Slice name) { return new Key(key.db(), name.toByteArray()); }

  /**
   * Null: there is no sample.
   *
   * @param latest a destination gives the open bucket of its rule instead, if there is one
   */
  public Sample last(boolean latest) {
    Sample open = latest ? Compactions.openBucket(this) : null;
    return open != null || samples.isEmpty() ? open : new Sample(samples.lastTime(), samples.lastValue());
  }

  /** Older samples are hidden, though some may still be stored. */
  long keptFrom() {
    return options.keptFrom(samples.lastTime());
  }

  /** Over the samples of the range that retention keeps. */
  SampleCursor cursor(long from, long to, boolean reverse) {
    return new SampleCursor(samples, Math.max(from, keptFrom()), to, reverse);
  }

  /** Up to so many samples before the time, the nearest first. */
  Samples before(long time, int count, boolean skipsNaN) {
    return cursor(0, time - 1, true).take(count, skipsNaN);
  }

  /** Up to so many samples after the time, the nearest first. */
  Samples after(long time, int count, boolean skipsNaN) {
    return time == Long.MAX_VALUE ? new Samples() : cursor(time + 1, Long.MAX_VALUE, false).take(count, skipsNaN);
  }

  /** Stores a sample, unless the options forbid it. Runs no rule. */
  Outcome add(long time, double value, DuplicatePolicy policy) {
    if (time < keptFrom()) return Outcome.TOO_OLD;
    if (policy == DuplicatePolicy.LAST && isCloseToLast(time, value)) return Outcome.IGNORED;
    if (!samples.isAfterAll(time)) return samples.put(time, value, policy) ? Outcome.INSERTED : Outcome.DUPLICATE;
    samples.append(time, value);
    return Outcome.APPENDED;
  }

  private boolean isCloseToLast(long time, double value) {
    return !samples.isEmpty() && time >= samples.lastTime() && time - samples.lastTime() <= options.ignoredTime()
        && Math.abs(value - samples.lastValue()) <= options.ignoredDifference();
  }

  void save() {
    samples.tree().trimIfGrown(keptFrom());
    saveUntrimmed();
  }

  void saveUntrimmed() {
    ByteWriter head = new ByteWriter().u8(VERSION).varint(labelChanges);
    options.writeTo(head);
    links.writeTo(head);
    samples.tree().writeTo(head);
    entry.write(Header.ofParts(TAG, Encoding.SEGMENTS, entry.expireAtMillis(), generation, samples.size(),
        Slice.of(head), samples.tail().encoded()));
  }

  void tell(String event) { EventKind.MODULE.tell(tx, event, key); }
}
