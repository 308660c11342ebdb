package io.vertikv.resp.feed;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The oldest commits of some change logs. Records may be added in any order of logs. If they exceed the limits, the newest commits are
 * dropped, and the page ends before them. For one thread at a time.
 *
 * <pre>
 * until ts u64 | count varint | log key sized* | count varint | (ts u64 | count varint | (index of log varint | record sized)*)*
 * </pre>
 */
public final class FeedPage {
  /**
   * The size of a page. On the wire: three varints.
   *
   * @param bytes           of all records
   * @param loneCommitBytes the same while the page has only one commit
   */
  public record Limits(long commits, long bytes, long loneCommitBytes) {
    public static final Limits MAX = new Limits(10_000, 4 << 20, 4 << 20);
    public static final Limits NOTHING = new Limits(0, 0, 0);

    public ByteWriter writeTo(ByteWriter out) { return out.varint(commits).varint(bytes).varint(loneCommitBytes); }

    public static Limits readFrom(ByteReader in) {
      return new Limits(upTo(MAX.commits, in), upTo(MAX.bytes, in), upTo(MAX.loneCommitBytes, in));
    }

    private static long upTo(long max, ByteReader in) {
      long limit = in.varint();
      if (limit < 0 || limit > max) throw new MalformedBytes("a page of changes with the limit " + limit);
      return limit;
    }
  }

  /** A record of a change log, and the key at which that log lies. */
  private record Logged(byte[] log, byte[] record) {}

  private static final Comparator<Logged> BY_LOG = Comparator.comparing(Logged::log, Arrays::compareUnsigned);
  /** About what a commit takes on the wire besides its records. */
  private static final int COMMIT_BYTES = 16;

  private final Limits limits;
  private final NavigableMap<Long, List<Logged>> commits = new TreeMap<>();
  private long untilTs;
  private long bytes;
  private boolean full;

  public FeedPage(long untilTs, Limits limits) {
    this.untilTs = untilTs;
    this.limits = limits;
  }

  /** The page lacks nothing up to this timestamp, once all its logs are read. */
  public long untilTs() {
    return untilTs;
  }

  public Limits limits() { return limits; }

  /** True if a commit was dropped because of the limits. */
  public boolean isFull() { return full; }

  public int commits() { return commits.size(); }

  public long bytes() { return bytes; }

  /** @param log the key at which the record's log lies. The records of one log and timestamp must come in their order. */
  public void add(long ts, byte[] log, byte[] record) {
    if (ts > untilTs) return;
    commits.computeIfAbsent(ts, _ -> new ArrayList<>(1)).add(new Logged(log, record));
    bytes += record.length;
    while (commits.size() > limits.commits || bytes > (commits.size() == 1 ? limits.loneCommitBytes : limits.bytes)) {
      full = true;
      endAt(commits.lastKey() - 1);
    }
  }

  /** Adds the records that another page has of some logs, and ends where that page ends. */
  public void add(FeedPage other, Predicate<byte[]> logs) {
    endAt(other.untilTs);
    other.commits.forEach((ts, records) -> {
      for (Logged each : records) if (logs.test(each.log)) add(ts, each.log, each.record);
    });
  }

  /** Drops what is later. A timestamp after the present end changes nothing. */
  public void endAt(long ts) {
    untilTs = Math.min(untilTs, ts);
    while (!commits.isEmpty() && commits.lastKey() > untilTs)
      for (Logged each : commits.pollLastEntry().getValue()) bytes -= each.record.length;
  }

  /** The records of each commit, in the order of their regions. */
  public SortedMap<Long, List<byte[]>> records() {
    SortedMap<Long, List<byte[]>> all = new TreeMap<>();
    commits.forEach((ts, records) -> all.put(ts, records.size() == 1
        ? Collections.singletonList(records.getFirst().record)
        : records.stream().sorted(BY_LOG).map(Logged::record).toList()));
    return all;
  }

  public ByteWriter writeTo(ByteWriter out) {
    // The records of a log share one array, so its identity serves as the key. Equal keys in two arrays are merely listed twice.
    Map<Object, Integer> indexes = new HashMap<>();
    List<byte[]> logs = new ArrayList<>();
    for (List<Logged> records : commits.values())
      for (Logged each : records) if (indexes.putIfAbsent(each.log, logs.size()) == null) logs.add(each.log);
    out.u64(untilTs).varint(logs.size());
    logs.forEach(out::sized);
    out.expect(Math.toIntExact(bytes + (long) COMMIT_BYTES * commits.size())).varint(commits.size());
    commits.forEach((ts, records) -> {
      out.u64(ts).varint(records.size());
      for (Logged each : records) out.varint(indexes.get(each.log)).sized(each.record);
    });
    return out;
  }

  public static FeedPage readFrom(ByteReader in) {
    FeedPage page = new FeedPage(in.u64(), Limits.MAX);
    List<byte[]> logs = in.list(in.count(), ByteReader::sized);
    for (int left = in.count(); left > 0; left--) {
      long ts = in.u64();
      for (int records = in.count(); records > 0; records--) {
        long log = in.varint();
        if (log < 0 || log >= logs.size()) throw new MalformedBytes("a change of log " + log + " of " + logs.size());
        page.add(ts, logs.get((int) log), in.sized());
      }
    }
    return page;
  }
}
