package io.vertikv.redis.series;

import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Rewrites a commit of the change feed for a replica that is a Redis. Redis cannot be given an open bucket, and runs its rules on every sample. So
 * the commands are put into this order, in which the destinations' own samples correct whatever the rules have written:
 *
 * <ol>
 * <li>all that is not about samples, so that both keys of a new rule exist;
 * <li>TS.DELETERULE;
 * <li>the added samples of destinations whose sources have got late ones;
 * <li>the samples of sources, with TS.CREATERULE before those of the rule's open bucket;
 * <li>the other samples.
 * </ol>
 *
 * <pre>
 * the word after the links of {@link SeriesDefinitions#SET_LINKS}, if the key has or had rules:
 *   0 u8 | count varint | destination of a deleted rule sized* | count varint | destination of a created rule sized*
 * </pre>
 */
final class ReplicaRules {
  private static final List<String> ON_SAMPLES = List.of(SeriesCommands.ADD, SeriesCommands.ADD_MANY,
      SeriesCommands.DELETE);
  private static final int LINKS_AT = 3;
  private static final int CHANGES_AT = 4;
  private static final byte[] PREFIX = "TS.".getBytes(StandardCharsets.US_ASCII);

  private final List<WriteCommand> first = new ArrayList<>();
  private final List<WriteCommand> deletedRules = new ArrayList<>();
  private final Map<Key, List<WriteCommand>> samples = new LinkedHashMap<>();
  private final List<WriteCommand> ofSources = new ArrayList<>();
  /**
   * The destinations of late samples. When Redis appends a bucket for a late sample, it does not update the destination's last timestamp, and would
   * store a TS.ADD of that bucket as a second sample. So Redis must have such a bucket before its rule runs.
   */
  private final List<Key> filledEarly = new ArrayList<>();

  private ReplicaRules() {}

  /** The word that precedes a source's samples. A large commit is rewritten page by page, so it must not follow them. */
  static List<byte[]> deletions(RuleLinks before, RuleLinks after) {
    return word(missing(before, after), List.of());
  }

  /** The word that follows a source's samples; none for a key without rules. */
  static List<byte[]> creations(RuleLinks before, RuleLinks after) {
    return after.rules.isEmpty() ? List.of() : word(List.of(), missing(after, before));
  }

  private static List<Rule> missing(RuleLinks links, RuleLinks others) {
    return links.rules.stream()
        .filter(rule -> !(others.ruleTo(rule.destination) instanceof Rule other && other.id == rule.id)).toList();
  }

  private static List<byte[]> word(List<Rule> deleted, List<Rule> created) {
    // The first byte keeps Redis from taking the word for an option.
    ByteWriter out = new ByteWriter().u8(0);
    for (List<Rule> rules : List.of(deleted, created)) {
      out.varint(rules.size());
      for (Rule rule : rules) out.sized(rule.destination.toByteArray());
    }
    return List.of(out.finish());
  }

  static List<WriteCommand> rewrite(List<WriteCommand> commit) {
    if (commit.stream().noneMatch(ReplicaRules::setsLinks)) return commit;
    ReplicaRules order = new ReplicaRules();
    commit.forEach(order::place);
    List<WriteCommand> all = order.first;
    all.addAll(order.deletedRules);
    for (Key key : order.filledEarly)
      order.samples.getOrDefault(key, List.of()).stream().filter(each -> !isRemoval(each)).forEach(all::add);
    all.addAll(order.ofSources);
    order.samples.values().forEach(all::addAll);
    return all;
  }

  private static boolean setsLinks(WriteCommand command) {
    byte[] name = command.words().getFirst();
    return command.words().size() > LINKS_AT && Arrays.mismatch(name, PREFIX) == PREFIX.length
        && command.name().equals(SeriesCommands.ALTER) && command.text(2).equals(SeriesDefinitions.SET_LINKS);
  }

  private static Key keyOf(WriteCommand command) { return new Key(command.db(), command.words().get(1)); }

  private static boolean isRemoval(WriteCommand command) { return command.name().equals(SeriesCommands.DELETE); }

  private static long firstTime(WriteCommand command) { return Slice.of(command.words().get(2)).toLong(); }

  private void place(WriteCommand command) {
    if (ON_SAMPLES.contains(command.name()))
      samples.computeIfAbsent(keyOf(command), _ -> new ArrayList<>()).add(command);
    else if (!setsLinks(command)) first.add(command);
    else if (command.words().size() > CHANGES_AT) changeRules(command);
  }

  private void changeRules(WriteCommand command) {
    Key key = keyOf(command);
    RuleLinks links = RuleLinks.decode(command.words().get(LINKS_AT));
    ByteReader in = new ByteReader(command.words().get(CHANGES_AT));
    in.expectVersion(0, "changes of rules");
    for (byte[] destination : in.list(in.count(), ByteReader::sized))
      deletedRules.add(WriteCommand.of(key.db(), SeriesCommands.DELETE_RULE, key.name(), destination));
    List<Rule> created = in.list(in.count(), each -> links.ruleTo(Slice.of(each.sized())));
    // This is the command before the samples.
    if (links.rules.isEmpty()) return;
    List<WriteCommand> own = Objects.requireNonNullElse(samples.remove(key), List.of());
    // A removal may make Redis take back the destination's last bucket, which must then be the old one.
    if (!own.isEmpty() && own.stream().noneMatch(ReplicaRules::isRemoval)) {
      for (Rule rule : links.rules) {
        if (!created.contains(rule) && firstTime(own.getFirst()) < rule.openBucket)
          filledEarly.add(new Key(key.db(), rule.destination.toByteArray()));
      }
    }
    for (WriteCommand each : own) {
      long time = isRemoval(each) ? -1 : firstTime(each);
      createRules(key, created, rule -> rule.openBucket != Rule.NONE && time >= rule.openBucket);
      ofSources.add(each);
    }
    createRules(key, created, _ -> true);
  }

  private void createRules(Key source, List<Rule> waiting, Predicate<Rule> isDue) {
    for (Rule rule : waiting) {
      if (isDue.test(rule)) {
        ofSources.add(WriteCommand.of(source.db(), SeriesCommands.CREATE_RULE, source.name(), rule.destination,
            "AGGREGATION", rule.aggregator.text(), rule.buckets.duration(), rule.buckets.alignment()));
      }
    }
    waiting.removeIf(isDue);
  }
}
