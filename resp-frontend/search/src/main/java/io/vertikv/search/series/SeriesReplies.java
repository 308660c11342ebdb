package io.vertikv.search.series;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.series.Label;
import io.vertikv.redis.type.Slice;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.read.IndexRead;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes the reply to one query by label, at the client's node. Each entry is encoded before the next is made, so the
 * reply takes little more heap than its length. For one worker.
 */
final class SeriesReplies {
  private static final CommandError NOT_PERMITTED = new CommandError(ErrorKind.NO_PERMISSION,
      "TSDB: current user doesn't have read permission to one or more keys that match the specified filter");
  /** Of an item of the reply, beside its bytes. */
  private static final int HEAP_BYTES_PER_ITEM = 48;
  private static final int HEAP_BYTES_PER_GROUP = 160;
  /** Of a member of a group, while its samples are reduced. */
  private static final int HEAP_BYTES_PER_READER = 112;
  /** A name in a buffer that grows, and in its copy. */
  private static final int COPIES = 3;

  private final SeriesQuery query;
  private final IndexRead.Asker asker;
  private final QueryBudget budget;
  private final boolean isResp3;
  /** The series' entries in RESP2; the keys and values of a map in RESP3. */
  private final List<RespReply> items = new ArrayList<>();
  /** What is kept until the present entry is encoded. */
  private long entryBytes;

  SeriesReplies(SeriesQuery query, IndexRead.Asker asker, QueryBudget budget) {
    this.query = query;
    this.asker = asker;
    this.budget = budget;
    isResp3 = asker.protocol() == 3;
  }

  /** @param all in the order of their names */
  RespReply of(List<SeriesPlace> all, ReducedGroups reduced) {
    // As in Redis, names alone need no permission for their keys.
    if (query.kind() == SeriesQuery.Kind.NAMES) return RespReply.set(names(all));
    for (SeriesPlace series : all) if (!asker.mayRead().test(series.name().toByteArray())) throw NOT_PERMITTED;
    if (query.grouping() == null) all.forEach(series -> addSeries(series.read()));
    else groups(all).forEach((value, members) -> addGroup(value, members, reduced.remove(value)));
    return isResp3 ? RespReply.map(items) : RespReply.array(items);
  }

  private void keepForEntry(long bytes) {
    budget.keep(bytes);
    entryBytes += bytes;
  }

  private List<RespReply> names(List<SeriesPlace> all) {
    keepForEntry((long) HEAP_BYTES_PER_ITEM * all.size());
    return all.stream().map(SeriesPlace::name)
        .<RespReply>map(name -> new RespReply.Bulk(name.array(), name.offset(), name.length())).toList();
  }

  private void addSeries(FoundSeries series) {
    List<RespReply> samples = SampleItems.of(series.samples(), query.valuesPerSample(), this::keepForEntry);
    budget.spend((long) samples.size() * query.valuesPerSample());
    if (query.kind() == SeriesQuery.Kind.LAST_SAMPLES) {
      add(series.name(), series.labels(), List.of(), samples.isEmpty() ? RespReply.EMPTY_ARRAY : samples.getFirst());
      return;
    }
    List<RespReply> aggregators = query.range().aggregators().stream().map(SeriesGrouping::nameOf)
        .map(RespReply::bulk).toList();
    add(series.name(), series.labels(), List.of(note("aggregators", aggregators)), RespReply.array(samples));
  }

  private SortedMap<Bytes, List<SeriesPlace>> groups(List<SeriesPlace> all) {
    SortedMap<Bytes, List<SeriesPlace>> groups = new TreeMap<>();
    for (SeriesPlace series : all) {
      budget.spend(1);
      for (Label label : series.read().labels())
        groups.computeIfAbsent(Bytes.of(label.value().toByteArray()), value -> {
          budget.keep(HEAP_BYTES_PER_GROUP + value.length());
          return new ArrayList<>();
        }).add(series);
    }
    return groups;
  }

  private void addGroup(Bytes value, List<SeriesPlace> members, NavigableMap<Long, GroupSample> partial) {
    SeriesGrouping grouping = query.grouping();
    List<RespReply> samples = SampleItems
        .of(grouping.reduce(query.range(), readers(members), partial, budget, this::keepForEntry), this::keepForEntry);
    byte[] shownValue = ShownLabels.beforeZero(value.array());
    String reducer = SeriesGrouping.nameOf(grouping.reducer());
    List<Label> labels = new ArrayList<>(List.of(new Label(Slice.of(grouping.label()), Slice.of(shownValue))));
    long nameBytes = members.stream().mapToLong(series -> 1L + series.name().length()).sum();
    // RESP3 has these two facts in notes of their own.
    if (query.shown().isAll() ? !isResp3 : !query.shown().selected().isEmpty()) {
      keepForEntry((1 + COPIES) * nameBytes);
      Collections.addAll(labels, label("__reducer__", Bytes.utf8(reducer).array()),
          label("__source__", joinedNames(members, nameBytes)));
    }
    if (isResp3) keepForEntry(COPIES * nameBytes);
    List<RespReply> notes = isResp3
        ? List.of(note("reducers", List.of(RespReply.bulk(reducer))), note("sources", names(members)))
        : List.of();
    add(new ByteWriter().raw(grouping.label()).u8('=').raw(shownValue).toByteArray(), labels, notes,
        RespReply.array(samples));
  }

  private List<PartSamples.Reader> readers(List<SeriesPlace> members) {
    List<PartSamples.Reader> readers = new ArrayList<>();
    for (SeriesPlace member : members) {
      budget.spend(1);
      byte[] samples = member.read().samples();
      if (samples.length == 0) continue;
      keepForEntry(HEAP_BYTES_PER_READER + samples.length);
      readers.add(new PartSamples.Reader(samples, 1));
    }
    return readers;
  }

  private static Label label(String name, byte[] value) {
    return new Label(Slice.of(Bytes.utf8(name).array()), Slice.of(value));
  }

  /** @param bytes of the names, each with a comma */
  private static byte[] joinedNames(List<SeriesPlace> members, long bytes) {
    ByteWriter out = new ByteWriter(Math.toIntExact(bytes));
    for (SeriesPlace series : members)
      out.raw(series.part(), series.nameStart(), series.nameEnd() - series.nameStart()).u8(',');
    return Arrays.copyOf(out.buffer(), out.length() - 1);
  }

  private static RespReply note(String name, List<RespReply> values) {
    return RespReply.map(List.of(RespReply.bulk(name), RespReply.array(values)));
  }

  /** @param notes appear only in RESP3 */
  private void add(byte[] name, List<Label> labels, List<RespReply> notes, RespReply samples) {
    RespReply shown = query.shown().reply(labels);
    RespReply.Encoded entry = RespEncoder.encoded(isResp3
        ? RespReply.array(Stream.of(List.of(shown), notes, List.of(samples)).flatMap(List::stream).toList())
        : RespReply.array(RespReply.bulk(name), shown, samples), asker.protocol());
    budget.release(entryBytes);
    entryBytes = 0;
    budget.spend(1);
    budget.keep(HEAP_BYTES_PER_ITEM + entry.bytes().length + (isResp3 ? HEAP_BYTES_PER_ITEM + name.length : 0));
    if (isResp3) items.add(RespReply.bulk(name));
    items.add(entry);
  }
}
