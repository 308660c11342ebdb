package io.vertikv.search.series;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.series.Label;
import io.vertikv.redis.series.SampleText;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.command.IndexRead;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes the reply to one query by label, at the client's node. For one worker. */
final class SeriesReplies {
  private static final CommandError NOT_PERMITTED = new CommandError(ErrorKind.NO_PERMISSION,
      "TSDB: current user doesn't have read permission to one or more keys that match the specified filter");
  /** Of the objects of a reply. */
  private static final int HEAP_BYTES_PER_NUMBER = 72;
  private static final int HEAP_BYTES_PER_SELECTED_LABEL = 48;

  private final SeriesQuery query;
  private final IndexRead.Asker asker;
  private final QueryBudget budget;
  private final boolean isResp3;
  /** The series' entries in RESP2; the keys and values of a map in RESP3. */
  private final List<RespReply> items = new ArrayList<>();

  SeriesReplies(SeriesQuery query, IndexRead.Asker asker, QueryBudget budget) {
    this.query = query;
    this.asker = asker;
    this.budget = budget;
    isResp3 = asker.protocol() == 3;
  }

  /** @param all in the order of their names */
  RespReply of(List<FoundSeries> all) {
    // As in Redis, names alone need no permission for their keys.
    if (query.kind() == SeriesQuery.Kind.NAMES) return RespReply.set(names(all));
    for (FoundSeries series : all) if (!asker.mayRead().test(series.name())) throw NOT_PERMITTED;
    if (query.grouping() != null) groups(all).forEach(this::addGroup);
    else all.forEach(this::addSeries);
    return isResp3 ? RespReply.map(items) : RespReply.array(items);
  }

  private static List<RespReply> names(List<FoundSeries> all) {
    return all.stream().map(series -> RespReply.bulk(series.name())).toList();
  }

  private void addSeries(FoundSeries series) {
    List<RespReply> samples = samples(series.samples());
    if (query.kind() == SeriesQuery.Kind.LAST_SAMPLES) {
      add(series.name(), series.labels(), List.of(), samples.isEmpty() ? RespReply.EMPTY_ARRAY : samples.getFirst());
      return;
    }
    List<RespReply> aggregators = query.range().aggregators().stream().map(SeriesGrouping::nameOf)
        .map(RespReply::bulk).toList();
    add(series.name(), series.labels(), List.of(note("aggregators", aggregators)), RespReply.array(samples));
  }

  private static SortedMap<Bytes, List<FoundSeries>> groups(List<FoundSeries> all) {
    SortedMap<Bytes, List<FoundSeries>> groups = new TreeMap<>();
    for (FoundSeries series : all)
      for (Label label : series.labels())
        groups.computeIfAbsent(Bytes.of(label.value().toByteArray()), _ -> new ArrayList<>()).add(series);
    return groups;
  }

  private void addGroup(Bytes value, List<FoundSeries> members) {
    SeriesGrouping grouping = query.grouping();
    List<RespReply> samples = samples(grouping.reduce(members, budget));
    if (query.range().isReverse()) samples = samples.reversed();
    byte[] shownValue = ShownLabels.beforeZero(value.array());
    Label own = new Label(Slice.of(grouping.label()), Slice.of(shownValue));
    String reducer = SeriesGrouping.nameOf(grouping.reducer());
    // RESP3 has these two facts in notes of their own.
    List<Label> labels = isResp3 && query.shown().isAll()
        ? List.of(own)
        : List.of(own, label("__reducer__", Bytes.utf8(reducer).array()), label("__source__", joinedNames(members)));
    add(new ByteWriter().raw(grouping.label()).u8('=').raw(shownValue).toByteArray(), labels,
        List.of(note("reducers", List.of(RespReply.bulk(reducer))), note("sources", names(members))),
        RespReply.array(samples.stream().limit(query.range().count()).toList()));
  }

  private static Label label(String name, byte[] value) {
    return new Label(Slice.of(Bytes.utf8(name).array()), Slice.of(value));
  }

  private byte[] joinedNames(List<FoundSeries> members) {
    ByteWriter out = new ByteWriter();
    for (FoundSeries series : members) {
      budget.keep(3L * (1 + series.name().length));
      out.raw(series.name()).u8(',');
    }
    return Arrays.copyOf(out.buffer(), out.length() - 1);
  }

  private static RespReply note(String name, List<RespReply> values) {
    return RespReply.map(List.of(RespReply.bulk(name), RespReply.array(values)));
  }

  /** @param notes appear only in RESP3 */
  private void add(byte[] name, List<Label> labels, List<RespReply> notes, RespReply samples) {
    budget.keep((long) HEAP_BYTES_PER_SELECTED_LABEL * query.shown().selected().size());
    RespReply shown = query.shown().reply(labels);
    if (isResp3)
      Collections.addAll(items, RespReply.bulk(name),
          RespReply.array(Stream.of(List.of(shown), notes, List.of(samples)).flatMap(List::stream).toList()));
    else items.add(RespReply.array(RespReply.bulk(name), shown, samples));
  }

  private List<RespReply> samples(byte[] encoded) {
    List<RespReply> samples = new ArrayList<>();
    for (PartSamples.Reader in = new PartSamples.Reader(encoded, query.valuesPerSample()); in.next();) {
      budget.spend(in.values().length);
      budget.keep((long) HEAP_BYTES_PER_NUMBER * (1 + in.values().length));
      RespReply[] row = new RespReply[1 + in.values().length];
      row[0] = RespReply.integer(in.timestamp());
      for (int i = 1; i < row.length; i++) row[i] = value(in.values()[i - 1]);
      samples.add(RespReply.array(row));
    }
    return samples;
  }

  /** Keeps only the form of the client's protocol. */
  private RespReply value(double value) {
    RespReply reply = SampleText.reply(value);
    return reply instanceof RespReply.ByProtocol both ? both.in(asker.protocol()) : reply;
  }
}
