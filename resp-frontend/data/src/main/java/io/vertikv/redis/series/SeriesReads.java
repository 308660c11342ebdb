package io.vertikv.redis.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.PageBuilder;
import io.vertikv.redis.command.PagedRead;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** TS.GET, TS.RANGE, TS.REVRANGE and TS.INFO. */
final class SeriesReads {
  /** What a sample counts in a page of a streamed reply. */
  private static final int SAMPLE_PAGE_BYTES = 128;
  private static final CommandError NOT_LATEST = SeriesArgs.error("wrong 3rd argument");
  private static final CommandError NOT_STREAMED = SeriesArgs
      .error("a reply with AGGREGATION or LATEST must fit into limits.output-buffer; use COUNT or a shorter range");

  private SeriesReads() {}

  static RespReply get(Tx tx, Args args) {
    if (args.count() > 3) throw Parse.wrongArity(args);
    Series series = Series.existing(tx, args.key(1));
    if (args.count() == 3 && !args.is(2, "LATEST")) throw NOT_LATEST;
    Sample last = series.last(args.count() == 3);
    return last == null ? RespReply.EMPTY_ARRAY : last.reply();
  }

  static RespReply range(Tx tx, Args args, boolean reverse) {
    Series series = Series.existing(tx, args.key(1));
    return new RangeQuery(args, 2, reverse).run(series, args::expectReply).reply();
  }

  /** A mark is the time of the previous page's last sample. */
  static PagedRead.Page rangePage(Tx tx, Args args, boolean reverse, PageBuilder page) {
    Series series = Series.existing(tx, args.key(1));
    RangeQuery query = new RangeQuery(args, 2, reverse);
    if (query.aggregation != null || (query.isLatest() && series.links.source != null)) throw NOT_STREAMED;
    long from = query.from;
    long to = query.to;
    if (page.mark().length > 0 && reverse) to = new ByteReader(page.mark()).u64() - 1;
    else if (page.mark().length > 0) from = new ByteReader(page.mark()).u64() + 1;
    long wanted = Math.min(query.count() - page.passed(), 1 + page.bytesLeft() / SAMPLE_PAGE_BYTES);
    SampleRows rows = new SampleRows(tx.execution(), 1, wanted, _ -> {});
    query.scan(series, from, to, reverse, rows, rows::addAll);
    page.pass(rows.size(), 0);
    boolean ends = !rows.isFull() || page.passed() == query.count() || rows.time(rows.size() - 1) == Long.MAX_VALUE;
    return new PagedRead.Page(rows.reply(), PagedRead.UNKNOWN,
        ends ? null : page.next(new ByteWriter().u64(rows.time(rows.size() - 1)).finish()));
  }

  static RespReply info(Tx tx, Args args) {
    if (args.count() > 3) throw Parse.wrongArity(args);
    Series series = Series.existing(tx, args.key(1));
    // Only this copy of the header changes.
    Compactions.dropStaleLinks(series);
    SampleStore samples = series.samples;
    SeriesOptions options = series.options;
    Samples first = series.after(-1, 1, false);
    List<Label> labels = series.labels();
    List<RespReply> fields = new ArrayList<>();
    put(fields, "totalSamples", samples.size() - samples.countBefore(series.keptFrom()));
    put(fields, "memoryUsage", Header.stored(tx, series.key()).bytes().length + samples.tree().bytes()
        + labels.stream().mapToLong(Label::bytes).sum());
    put(fields, "firstTimestamp", first.size == 0 ? 0 : first.times[0]);
    put(fields, "lastTimestamp", samples.lastTime());
    put(fields, "retentionTime", options.retention());
    put(fields, "chunkCount", samples.tree().chunks() + 1);
    put(fields, "chunkSize", options.chunkBytes());
    put(fields, "chunkType", RespReply.simple(options.uncompressed() ? "uncompressed" : "compressed"));
    put(fields, "duplicatePolicy", RespReply.simple(options.policy().name().toLowerCase(Locale.ROOT)));
    put(fields, "labels", Label.reply(labels));
    put(fields, "sourceKey", series.links.source == null ? RespReply.NIL : RespReply.bulk(series.sourceKey().name()));
    put(fields, "rules", rules(series.links.rules));
    put(fields, "ignoreMaxTimeDiff", options.ignoredTime());
    put(fields, "ignoreMaxValDiff", RespReply.decimal(options.ignoredDifference()));
    if (args.count() == 3 && args.is(2, "DEBUG")) {
      put(fields, "keySelfName", RespReply.bulk(series.key().name()));
      put(fields, "Chunks", chunks(samples, args.replyItems()));
    }
    return RespReply.map(fields);
  }

  private static RespReply rules(List<Rule> rules) {
    List<RespReply> rows = new ArrayList<>();
    List<RespReply> byName = new ArrayList<>();
    for (Rule rule : rules) {
      List<RespReply> row = List.of(RespReply.bulk(rule.destination.toByteArray()),
          RespReply.integer(rule.buckets.duration()), RespReply.simple(rule.aggregator.text()),
          RespReply.integer(rule.buckets.alignment()));
      rows.add(RespReply.array(row));
      Collections.addAll(byName, row.getFirst(), RespReply.array(row.subList(1, row.size())));
    }
    return new RespReply.ByProtocol(RespReply.array(rows), RespReply.map(byName));
  }

  /** The tail counts as the last chunk. */
  private static RespReply chunks(SampleStore samples, List<RespReply> items) {
    ChunkTree tree = samples.tree();
    for (Subtree chunk = tree.chunkFrom(0); chunk != null; chunk = tree.chunkFrom(chunk.last() + 1))
      items.add(chunk(chunk.first(), chunk.last(), chunk.samples(), chunk.bytes()));
    Tail tail = samples.tail();
    items.add(chunk(tail.firstTime(), tail.lastTime(), tail.size(), tail.encoded().length()));
    return RespReply.array(items);
  }

  private static RespReply chunk(long first, long last, long samples, long bytes) {
    List<RespReply> fields = new ArrayList<>();
    put(fields, "startTimestamp", samples == 0 ? -1 : first);
    put(fields, "endTimestamp", samples == 0 ? -1 : last);
    put(fields, "samples", samples);
    put(fields, "size", bytes);
    put(fields, "bytesPerSample", RespReply.decimal(samples == 0 ? 0 : (double) bytes / samples));
    return RespReply.map(fields);
  }

  private static void put(List<RespReply> fields, String name, long value) {
    put(fields, name, RespReply.integer(value));
  }

  private static void put(List<RespReply> fields, String name, RespReply value) {
    Collections.addAll(fields, RespReply.simple(name), value);
  }
}
