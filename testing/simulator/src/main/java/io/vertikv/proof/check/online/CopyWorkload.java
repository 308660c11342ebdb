package io.vertikv.proof.check.online;

import static io.vertikv.proof.wire.WireReply.items;
import static io.vertikv.proof.wire.WireReply.number;

import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.replay.BatchedKey;
import io.vertikv.redis.replay.RestoreKeysCommand;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Writers append to lists, set pairs of keys at once, and load sorted batches of keys, which become table files.
 * An observer takes a snapshot, as a backup does, and follows the changes from there. Its copy
 * must never hold half of a pair, a value twice or one that was refused; in the end it must have all that was acknowledged, and equal the lists.
 * Now and then a writer drops the lease, as a node does at its size limit. The observer must then be refused and start over, and never see a gap.
 */
public final class CopyWorkload extends CheckingWorkload {
  private static final int WRITERS = 2;
  private static final int LISTS = 3;
  private static final String LIST = "copy:list:";
  private static final String LEFT = "copy:left:";
  private static final String RIGHT = "copy:right:";
  /** So that lists get blocks. */
  private static final int FILLER_MAX = 300;
  private static final int PAGE_MAX = 20;
  private static final int WRITES_PER_DROP = 40;
  private static final int WRITES_PER_LOAD = 4;
  private static final int LOADED_KEYS_MAX = 8;

  private final LeaseLosses losses;
  private final boolean drops;
  private final Set<String> acknowledged = new HashSet<>();
  /** Sent, and not refused. */
  private final Set<String> possible = new HashSet<>();
  private final Map<String, List<String>> copy = new TreeMap<>();
  private final Set<String> copied = new HashSet<>();
  private final Queue<String> abandoned = new ArrayDeque<>();
  private long values;
  private int leases;
  /** The number of the last lease that a writer has tried to drop. */
  private int dropped;
  /** Up to which the copy is complete; 0: there is no lease. */
  private long ts;
  /** Of the snapshot; null: it was read. */
  private String cursor;
  private long commits;
  private int writing;
  private boolean behind;
  /** Behind the last write; 0: it is not known yet. */
  private long endTs;
  private int compared;

  /** @param drops the lease is dropped now and then */
  public CopyWorkload(Consumer<String> violation, LeaseLosses losses, boolean drops) {
    super(violation, 1 + WRITERS);
    this.losses = losses;
    this.drops = drops;
  }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (client > 0) return stopped ? null : write(random);
    if (!abandoned.isEmpty()) return ask(_ -> abandoned.remove(), "RETENTION", "DROP", abandoned.element());
    if (ts == 0) return create();
    if (cursor != null) return ask(this::scanned, "SNAPSHOT", "SCAN", "" + ts, cursor);
    if (endTs != 0 && ts >= endTs)
      return compared == LISTS ? null : ask(this::compare, "LRANGE", LIST + compared, "0", "-1");
    if (!stopped && random.nextInt(5) == 0) return ask(_ -> {}, "RETENTION", "RENEW", lease(), "" + ts);
    // A lease tells the time. No reply says that it is the last: others write on, and a short one may have met its limit of bytes.
    if (stopped && writing == 0 && endTs == 0) return createEnd("end" + ++values);
    int count = stopped || behind ? 1_000 : random.nextInt(1, PAGE_MAX);
    return ask(reply -> behind = changed(reply) >= PAGE_MAX / 2, "CHANGES", "" + ts, "COUNT", "" + count);
  }

  private Question write(RandomGenerator random) {
    if (drops && ts != 0 && random.nextInt(WRITES_PER_DROP) == 0) {
      dropped = leases;
      return ask(_ -> {}, "RETENTION", "DROP", lease());
    }
    if (random.nextInt(WRITES_PER_LOAD) == 0) return load(random);
    String value = "v" + ++values;
    List<String> command = random.nextBoolean()
        ? List.of("MSET", LEFT + value, value, RIGHT + value, value)
        : List.of("RPUSH", LIST + random.nextInt(LISTS), value + " " + "x".repeat(random.nextInt(FILLER_MAX)));
    possible.add(value);
    writing++;
    return new Question(command, reply -> {
      writing--;
      if (reply instanceof WireReply.Failure(String message))
        violation.accept(command.getFirst() + " was answered: " + message);
      acknowledged.add(value);
    }, mayHappen -> {
      writing--;
      if (!mayHappen) refused(value);
    });
  }

  private void refused(String value) {
    if (possible.remove(value) && copied.contains(value)) violation.accept(value + " was copied, and then refused");
  }

  /** The keys share a slot, so they mostly fall into a gap. */
  private Question load(RandomGenerator random) {
    String prefix = "copy:load:{" + values + "}";
    Map<byte[], String> sorted = new TreeMap<>(Arrays::compareUnsigned);
    for (int left = 1 + random.nextInt(LOADED_KEYS_MAX); left > 0; left--) {
      String value = "v" + ++values;
      sorted.put(RedisKeys.header(0, bytes(prefix + value)), value);
    }
    List<String> loaded = List.copyOf(sorted.values());
    ByteWriter batch = new ByteWriter();
    for (String value : loaded)
      new BatchedKey(bytes(prefix + value), 0, false, bytes(value + " " + "x".repeat(random.nextInt(FILLER_MAX))))
          .writeTo(batch);
    possible.addAll(loaded);
    writing++;
    return new Question(List.of(RestoreKeysCommand.NAME, new String(batch.toByteArray(), StandardCharsets.ISO_8859_1)),
        reply -> {
          writing--;
          if (reply instanceof WireReply.Number(long stored)) {
            acknowledged.addAll(loaded.subList(0, (int) stored));
            loaded.subList((int) stored, loaded.size()).forEach(this::refused);
          } else {
            violation.accept(RestoreKeysCommand.NAME + " was answered: " + reply);
          }
        }, mayHappen -> {
          writing--;
          if (!mayHappen) loaded.forEach(this::refused);
        });
  }

  private static byte[] bytes(String text) { return text.getBytes(StandardCharsets.ISO_8859_1); }

  private String lease() { return "copy" + leases; }

  private Question create() {
    leases++;
    copy.clear();
    copied.clear();
    return new Question(List.of("RETENTION", "CREATE", lease(), "86400", "CHANGES", "SNAPSHOT"), reply -> {
      if (!(reply instanceof WireReply.Number(long at)))
        throw new IllegalStateException("RETENTION CREATE was answered " + reply);
      ts = at;
      cursor = "0";
    }, _ -> abandoned.add(lease()));
  }

  /** A refused lease may exist in some regions, and many of them would reach the limit of leases. */
  private Question createEnd(String name) {
    List<String> command = List.of("RETENTION", "CREATE", name, "1", "CHANGES");
    return new Question(command, reply -> {
      if (reply instanceof WireReply.Number(long at)) endTs = at;
      else violation.accept(String.join(" ", command) + " was answered: " + reply);
    }, _ -> abandoned.add(name));
  }

  /** The observer starts over only for a documented cause. */
  private Question ask(Consumer<WireReply> answered, String... command) {
    return new Question(List.of(command), reply -> {
      if (!(reply instanceof WireReply.Failure(String message))) {
        answered.accept(reply);
      } else if (message.startsWith("TOOOLD") && isLost(command[0])
          || dropped == leases && message.matches("(TOOOLD|NOLEASE) .*")) {
        abandoned.add(lease());
        ts = 0;
      } else {
        violation.accept(String.join(" ", command) + " was answered: " + message);
      }
    }, _ -> {});
  }

  private boolean isLost(String command) {
    if (command.equals("SNAPSHOT")) return losses.endSnapshotAt(ts);
    return command.equals("CHANGES") && losses.endChangesAfter(ts);
  }

  private void scanned(WireReply page) {
    for (WireReply command : items(items(page).getLast())) {
      List<String> words = words(command);
      if (!words.getFirst().equals(KeyPart.COMMAND) || !words.get(1).startsWith("copy:")) continue;
      RdbValue value = RdbPayload.decode(words.getLast().getBytes(StandardCharsets.ISO_8859_1), Integer.MAX_VALUE);
      for (byte[] each : value instanceof RdbValue.Text(byte[] text)
          ? List.of(text)
          : ((RdbValue.ListOf) value).elements())
        add(words.get(1), new String(each, StandardCharsets.ISO_8859_1));
    }
    cursor = items(page).getFirst() instanceof WireReply.Text(String next) ? next : null;
    if (cursor == null) copy.keySet().forEach(key -> expectPair(key, "the snapshot"));
  }

  /** Returns how many commits there were. */
  private int changed(WireReply page) {
    List<WireReply> all = items(items(page).getLast());
    for (WireReply commit : all) {
      advance(number(items(commit).getFirst()), 1);
      List<List<String>> ours = items(items(commit).getLast()).stream().map(CopyWorkload::words)
          .filter(words -> words.size() > 1 && words.get(1).startsWith("copy:")).toList();
      for (List<String> words : ours) {
        if (!words.getFirst().matches("SET|RPUSH")) violation.accept("nobody has asked for " + words);
        words.subList(2, words.size()).forEach(value -> add(words.get(1), value));
      }
      for (List<String> words : ours) expectPair(words.get(1), "the commit at " + ts);
    }
    advance(number(items(page).getFirst()), 0);
    commits += all.size();
    return all.size();
  }

  private void advance(long to, int least) {
    if (to < ts + least) violation.accept("the changes go from " + ts + " to " + to);
    ts = to;
  }

  private void add(String key, String element) {
    String value = element.split(" ", 2)[0];
    List<String> held = copy.computeIfAbsent(key, _ -> new ArrayList<>());
    if (!possible.contains(value)) violation.accept(value + " was copied, and never written");
    if (key.startsWith(RIGHT) ? !held.isEmpty() : !copied.add(value)) violation.accept(value + " was copied twice");
    held.add(element);
  }

  private void expectPair(String key, String where) {
    String other = key.startsWith(LEFT) ? key.replace(LEFT, RIGHT) : key.replace(RIGHT, LEFT);
    if (!copy.containsKey(other)) violation.accept(where + " has " + key + " without " + other);
  }

  /** A write of unknown fate may still happen: the list may be longer, by what nobody has acknowledged. */
  private void compare(WireReply list) {
    List<String> stored = items(list).stream().map(each -> ((WireReply.Text) each).value()).toList();
    List<String> ours = copy.getOrDefault(LIST + compared, List.of());
    if (stored.size() < ours.size() || !stored.subList(0, ours.size()).equals(ours))
      violation.accept("the copy of " + LIST + compared + " is another list");
    List<String> missing = acknowledged.stream().filter(value -> !copied.contains(value)).sorted().limit(10).toList();
    if (!missing.isEmpty()) violation.accept("these were acknowledged and never copied: " + missing);
    compared++;
  }

  private static List<String> words(WireReply command) {
    return items(command).stream().skip(1).map(each -> ((WireReply.Text) each).value()).toList();
  }

  @Override
  public boolean isOver() { return compared == LISTS; }

  @Override
  public String summary() { return "copy: %,d commits followed, %,d snapshots begun".formatted(commits, leases); }
}
