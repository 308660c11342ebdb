package io.vertikv.proof.check.search;

import io.vertikv.proof.check.search.SearchedKeys.Write;
import io.vertikv.proof.check.search.SearchedValue.Fields;
import io.vertikv.proof.check.search.SearchedValue.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The time series of a {@link LabelWorkload}, and the writes to them. A series' version is the value of its last sample. */
final class LabelledKeys {
  static final String MARK = "workload";
  static final String COLOUR = "hue";

  private static final int WRITABLE_KEYS = 12;
  /** One in so many keys is a compaction, whose only sample is its open bucket. */
  private static final int KEYS_PER_COMPACTION = 4;
  private static final String BUCKET_MILLIS = "1000000000";
  private static final int TTL_MILLIS_MAX = 200;

  private final ExpiryJudge judge;
  private final List<WrittenStates<SearchedValue>> all = new ArrayList<>();
  private long versions;

  LabelledKeys(ExpiryJudge judge) { this.judge = judge; }

  /** Keys are only added, at the end. */
  List<WrittenStates<SearchedValue>> all() { return all; }

  Write begin(RandomGenerator random) {
    Write write = new Write(new ArrayList<>(), new ArrayList<>());
    WrittenStates<SearchedValue> key = writable(random, _ -> true);
    write.keys().add(key);
    if (isCompaction(key)) feed(key, write, random);
    else if (key.last().fields != null && !key.last().expires() && random.nextInt(4) > 0) change(key, write, random);
    else replace(key, write, random);
    return write;
  }

  private boolean isCompaction(WrittenStates<SearchedValue> key) { return all.indexOf(key) % KEYS_PER_COMPACTION == 0; }

  private WrittenStates<SearchedValue> writable(RandomGenerator random, Predicate<WrittenStates<SearchedValue>> fits) {
    while (true) {
      List<WrittenStates<SearchedValue>> free = all.stream().filter(WrittenStates::isWritable).filter(fits).toList();
      if (!free.isEmpty() && all.stream().filter(key -> !key.isAbandoned()).count() >= WRITABLE_KEYS)
        return free.get(random.nextInt(free.size()));
      all.add(new WrittenStates<>("labelled:" + all.size(), SearchedValue.NONE));
    }
  }

  private List<String> newSample(String key) {
    String version = Long.toString(++versions);
    return List.of("TS.ADD", key, version, version);
  }

  private static List<String> labelled(List<String> command, String colour) {
    List<String> words = new ArrayList<>(command);
    Collections.addAll(words, "LABELS", MARK, "labels");
    if (colour != null) Collections.addAll(words, COLOUR, colour);
    return words;
  }

  /** Null: none. */
  private static String anyColour(RandomGenerator random) {
    return random.nextInt(4) == 0 ? null : SearchedKeys.COLOURS.get(random.nextInt(SearchedKeys.COLOURS.size()));
  }

  /** The source has no labels, and may lie on another store. */
  private void feed(WrittenStates<SearchedValue> key, Write write, RandomGenerator random) {
    String source = "source of " + key.name();
    String colour = key.last().fields == null ? anyColour(random) : key.last().fields.colour();
    if (key.last().fields == null) {
      write.commands().add(List.of("TS.CREATE", source));
      write.commands().add(labelled(List.of("TS.CREATE", key.name()), colour));
      write.commands().add(List.of("TS.CREATERULE", source, key.name(), "AGGREGATION", "last", BUCKET_MILLIS));
    }
    write.commands().add(newSample(source));
    key.begin(new SearchedValue(Type.SERIES, new Fields(versions, colour)));
    WrittenStates<SearchedValue> ofSource = new WrittenStates<>(source, SearchedValue.NONE);
    ofSource.begin(SearchedValue.NONE);
    write.keys().add(ofSource);
  }

  private void replace(WrittenStates<SearchedValue> key, Write write, RandomGenerator random) {
    int kind = random.nextInt(6);
    if (kind < 2) {
      write.commands().add(kind == 0 ? List.of("DEL", key.name()) : List.of("SET", key.name(), "text"));
      key.begin(kind == 0 ? SearchedValue.NONE : SearchedValue.STRING);
      return;
    }
    if (key.last().type != Type.NONE) write.commands().add(List.of("DEL", key.name()));
    String colour = anyColour(random);
    write.commands().add(labelled(newSample(key.name()), colour));
    key.begin(new SearchedValue(Type.SERIES, new Fields(versions, colour)));
  }

  /** For a series without a TTL. */
  private void change(WrittenStates<SearchedValue> key, Write write, RandomGenerator random) {
    SearchedValue old = key.last();
    int kind = random.nextInt(8);
    if (kind == 0) {
      long ttlMillis = 1 + random.nextInt(TTL_MILLIS_MAX);
      write.commands().add(List.of("PEXPIRE", key.name(), Long.toString(ttlMillis)));
      key.begin(old.expiring(ttlMillis, judge.nowNanos(), false));
    } else if (kind < 3) {
      write.commands().add(newSample(key.name()));
      key.begin(new SearchedValue(Type.SERIES, new Fields(versions, old.fields.colour())));
    } else if (kind < 5) {
      String colour = anyColour(random);
      write.commands().add(labelled(List.of("TS.ALTER", key.name()), colour));
      key.begin(new SearchedValue(Type.SERIES, new Fields(old.fields.version(), colour)));
    } else {
      boolean keepsSource = kind == 5;
      key.begin(keepsSource ? old : SearchedValue.NONE);
      WrittenStates<SearchedValue> target = writable(random, other -> !isCompaction(other));
      target.begin(old);
      write.keys().add(target);
      write.commands().add(keepsSource
          ? List.of("COPY", key.name(), target.name(), "REPLACE")
          : List.of("RENAME", key.name(), target.name()));
    }
  }
}
