package io.vertikv.client;

import io.vertikv.client.query.Filter;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Which raw keys to read, and how. Immutable: each method returns a changed copy. */
public final class Scan {
  private static final int PAGE_SIZE = 1_000;

  /**
   * What one request has read. It may be short or empty although the scan goes on.
   *
   * @param rest reads what follows; null after the last page
   */
  public record Page(List<KeyValue> entries, Scan rest) {}

  private final RawRange range;
  private final boolean backwards;
  private final boolean keysOnly;
  private final Filter filter;
  private final long limit;
  private final int pageSize;

  private Scan(RawRange range, boolean backwards, boolean keysOnly, Filter filter, long limit, int pageSize) {
    this.range = range;
    this.backwards = backwards;
    this.keysOnly = keysOnly;
    this.filter = filter;
    this.limit = limit;
    this.pageSize = pageSize;
  }

  /** All keys of the range with their values, in ascending order. */
  public static Scan of(RawRange range) {
    return new Scan(Objects.requireNonNull(range), false, false, null, Long.MAX_VALUE, PAGE_SIZE);
  }

  /** In descending order. */
  public Scan backwards() {
    return new Scan(range, true, keysOnly, filter, limit, pageSize);
  }

  public RawRange range() { return range; }

  public boolean isBackwards() { return backwards; }

  /** The value of each entry is null. */
  public Scan keysOnly() {
    return new Scan(range, backwards, true, filter, limit, pageSize);
  }

  /** Only entries that pass this filter and any earlier one. The regions apply it. */
  public Scan where(Filter wanted) {
    Objects.requireNonNull(wanted);
    return new Scan(range, backwards, keysOnly, filter == null ? wanted : filter.and(wanted), limit, pageSize);
  }

  /** At most so many entries, counted after the filter. */
  public Scan limit(long entries) {
    if (entries < 0) throw new IllegalArgumentException("the limit is " + entries + ", less than 0");
    return new Scan(range, backwards, keysOnly, filter, entries, pageSize);
  }

  /** At most so many entries in one request. Default: 1,000. */
  public Scan pageSize(int entries) {
    if (entries < 1) throw new IllegalArgumentException("the page size is " + entries + ", less than 1");
    return new Scan(range, backwards, keysOnly, filter, limit, entries);
  }

  boolean wantsNothing() { return limit == 0; }

  RawLine.Effect effect() { return backwards ? RawLine.Effect.BACKWARD_SCAN : RawLine.Effect.SCAN; }

  List<Buffer> command() {
    List<Buffer> command = Command.of("RAW.SCAN", range.from(), range.to(), Buffer.buffer("COUNT"),
        Command.number(Math.min(pageSize, limit)));
    if (backwards) command.add(Buffer.buffer("REV"));
    if (keysOnly) command.add(Buffer.buffer("KEYSONLY"));
    return Command.where(command, filter);
  }

  Page page(Reply reply) {
    List<Reply> flat = reply.items().get(1).items();
    int width = keysOnly ? 1 : 2;
    List<KeyValue> entries = new ArrayList<>(flat.size() / width);
    for (int i = 0; i < flat.size(); i += width)
      entries.add(new KeyValue(flat.get(i).bytes(), keysOnly ? null : flat.get(i + 1).bytes()));
    Buffer next = reply.items().get(0).bytes();
    // Nothing precedes the empty key, and as an upper bound it would mean the end of all keys.
    if (next == null || entries.size() >= limit || backwards && next.length() == 0) return new Page(entries, null);
    RawRange rest = backwards ? new RawRange(range.from(), next) : new RawRange(next, range.to());
    return new Page(entries, new Scan(rest, backwards, keysOnly, filter, limit - entries.size(), pageSize));
  }
}
