package io.vertikv.proof.sim.workload;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.ModuleId;
import io.vertikv.redis.rdb.ModuleJoiner;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.type.stream.PendingEntry;
import io.vertikv.redis.type.stream.StreamValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The data in the commands of {@code SNAPSHOT SCAN}, in a form that does not depend on regions or on the parts of a value. */
final class SnapshotContent {
  private static final int CHANGES_SHOWN = 6;
  private static final String SERIES = "TSDB-TYPE";

  /** By database and key. */
  private final SortedMap<String, List<String>> values = new TreeMap<>();

  private SnapshotContent(List<WireReply> commands) { commands.forEach(this::add); }

  /** @param changes from which the copy was made; the violation shows the last ones of the key that differs */
  static void expectEqual(List<WireReply> original, List<WireReply> copy, List<WireReply> changes) {
    SortedMap<String, List<String>> one = new SnapshotContent(original).values;
    SortedMap<String, List<String>> other = new SnapshotContent(copy).values;
    for (String place : Stream.concat(one.keySet().stream(), other.keySet().stream()).toList()) {
      if (Objects.equals(one.get(place), other.get(place))) continue;
      String key = place.split(" ", 2)[1];
      List<String> its = changes.stream().map(SnapshotContent::words).filter(words -> words.contains(key))
          .map("%.200s"::formatted).toList();
      throw new SimViolation(
          "whole copy: in %s only the original has %.700s, and only the copy %.700s, after %s".formatted(
              place, without(one.get(place), other.get(place)), without(other.get(place), one.get(place)),
              its.subList(Math.max(0, its.size() - CHANGES_SHOWN), its.size())));
    }
  }

  private static List<String> without(List<String> all, List<String> some) {
    return all == null || some == null ? all : all.stream().filter(each -> !some.contains(each)).toList();
  }

  /** Of a command of a snapshot or of the change feed, without its database. */
  static List<String> words(WireReply command) {
    return ((WireReply.Items) command).values().stream().skip(1).map(word -> ((WireReply.Text) word).value()).toList();
  }

  private void add(WireReply command) {
    List<String> words = words(command);
    if (words.getFirst().startsWith("RAW.")) values.put("raw " + words.get(1), words);
    if (words.getFirst().startsWith("TIKV."))
      values.computeIfAbsent("tikv " + words.get(1), _ -> new ArrayList<>()).add(words.toString());
    if (words.getFirst().equals("FUNCTION")) values.put("all functions", words);
    long database = ((WireReply.Number) ((WireReply.Items) command).values().getFirst()).value();
    if (words.getFirst().startsWith("FT.")) values.put("catalog-" + database + " " + words.get(1), words);
    if (!words.getFirst().equals(KeyPart.COMMAND)) return;
    List<String> value = values.computeIfAbsent(database + " " + words.get(1), _ -> new ArrayList<>());
    RdbValue part = RdbPayload.decode(words.get(4).getBytes(StandardCharsets.ISO_8859_1), Integer.MAX_VALUE);
    elements(part).forEach(value::add);
    if (!words.get(3).equals("0")) value.add("until " + words.get(3));
    if (!(part instanceof RdbValue.ListOf)) Collections.sort(value);
  }

  private static Stream<String> elements(RdbValue part) {
    return switch (part) {
      case RdbValue.Text(byte[] bytes) -> Stream.of("string " + text(bytes));
      case RdbValue.ListOf(List<byte[]> elements) -> elements.stream().map(each -> "element " + text(each));
      case RdbValue.SetOf(List<byte[]> members) -> members.stream().map(each -> "member " + text(each));
      case RdbValue.SortedSet(List<RdbValue.Scored> members) ->
        members.stream().map(each -> text(each.member()) + " at " + each.score());
      case RdbValue.Hash(List<byte[]> flat) -> fields(flat, Collections.nCopies(flat.size() / 2, 0L));
      case RdbValue.ExpiringHash(List<byte[]> flat, List<Long> deadlines) -> fields(flat, deadlines);
      case RdbValue.StreamOf(StreamValue stream) -> stream(stream, true);
      case RdbValue.OfModule(ModuleId id, byte[] body) -> Stream.of(id + " " + text(body));
      // Each copy of a series cuts its own chunks, and drops hidden samples at its own times. Redis' form of a part has the same samples and rules, in chunks of a fixed size.
      case RdbValue.ModulePiece(ModuleId id, byte[] bytes) when id.name().equals(SERIES) -> series(bytes);
      case RdbValue.ModulePiece(ModuleId id, byte[] bytes) -> Stream.of(id + " " + text(bytes));
    };
  }

  private static Stream<String> series(byte[] part) {
    ModuleForm form = DataTypes.module(SERIES);
    return elements(ModuleJoiner.whole(form, List.of(form.comparable(part))));
  }

  private static Stream<String> fields(List<byte[]> flat, List<Long> deadlines) {
    return IntStream.range(0, deadlines.size())
        .mapToObj(i -> text(flat.get(2 * i)) + " = " + text(flat.get(2 * i + 1)) + " until " + deadlines.get(i));
  }

  /** As in {@code vertikv compare}, without {@code entries-read} and the times at which consumers were seen. */
  static Stream<String> stream(StreamValue stream, boolean withDeliveryTimes) {
    List<String> all = new ArrayList<>();
    all.add("last %s, deleted %s, added %d".formatted(stream.lastId(), stream.maxDeletedId(), stream.entriesAdded()));
    stream.entries().forEach(entry -> all.add("entry " + entry.id() + " " + text(entry.fields().toByteArray())));
    for (StreamValue.Group group : stream.groups()) {
      String name = "group " + text(group.name());
      all.add(name + " at " + group.lastId());
      group.consumers().forEach(consumer -> all.add(name + " has " + text(consumer.name())));
      for (PendingEntry each : group.pending())
        all.add("%s gave %s to %s at %d, %d times".formatted(name, each.id(), text(each.consumerOrEmpty()),
            withDeliveryTimes ? each.deliveredMillis() : 0, each.deliveries()));
    }
    return all.stream();
  }

  private static String text(byte[] bytes) { return new String(bytes, StandardCharsets.ISO_8859_1); }
}
