package io.vertikv.proof.check.search;

import static io.vertikv.proof.wire.WireReply.items;
import static io.vertikv.proof.wire.WireReply.number;
import static io.vertikv.proof.wire.WireReply.text;

import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.check.search.SearchedIndexes.Definition;
import io.vertikv.proof.check.search.SearchedValue.Fields;
import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One read, from its start to the check of its reply. A query is no snapshot over several regions, so each key and each definition is
 * checked by itself: it must show a state that it had between the request and the reply.
 */
final class SearchReading {
  /** More than a run has keys. */
  private static final String ROWS_MAX = "10000";
  private static final String READ_KEY = """
      local kind = redis.call('TYPE', KEYS[1]).ok
      if kind == 'hash' then return redis.call('HMGET', KEYS[1], 'v', 'c') end
      if kind ~= 'ReJSON-RL' then return {} end
      local document = cjson.decode(redis.call('JSON.GET', KEYS[1]))
      return {tostring(document.v), document.c or false}""";
  private static final WireReply NO_INDEX = new WireReply.Failure("Unknown Index name");
  /** Only a read gets it, so nothing was done. */
  private static final WireReply TIMED_OUT = new WireReply.Failure("Timeout limit was reached");

  enum Kind {
    SEARCH, KEYS_ONLY, ROWS, COUNT, INFO
  }

  /** A query's text, and the same as a test. */
  record Filter(String text, Predicate<Fields> test) {
    static final Filter ALL = new Filter("*", _ -> true);

    static Filter colour(String colour) {
      return new Filter("@c:{" + colour + "}", fields -> colour.equals(fields.colour()));
    }

    static Filter from(long version) {
      return new Filter("@v:[" + version + " +inf]", fields -> fields.version() >= version);
    }
  }

  private final List<WrittenStates<SearchedValue>> keys;
  private final List<WrittenStates<Definition>> indexes;
  private final ExpiryJudge judge;
  private final Consumer<String> violation;
  private final long askedNanos;
  private final int[] keyFloors;
  private final int[] indexFloors;
  /** Runs if the reply is complete and right. */
  private final Runnable served;

  SearchReading(SearchedKeys keys, SearchedIndexes indexes, ExpiryJudge judge, Consumer<String> violation,
      Runnable served) {
    this.keys = keys.all();
    this.indexes = indexes.all();
    this.judge = judge;
    this.violation = violation;
    this.served = served;
    askedNanos = judge.nowNanos();
    keyFloors = this.keys.stream().mapToInt(WrittenStates::floor).toArray();
    indexFloors = this.indexes.stream().mapToInt(WrittenStates::floor).toArray();
  }

  /** What was added after the request has had all its states since. */
  private static int floor(int[] floors, int position) {
    return position < floors.length ? floors[position] : 0;
  }

  /** @param check returns whether the reply is complete */
  private OnlineWorkload.Question ask(List<String> command, Predicate<WireReply> check) {
    return new OnlineWorkload.Question(command, reply -> {
      if (reply.equals(TIMED_OUT)) return;
      if (reply instanceof WireReply.Failure && !reply.equals(NO_INDEX))
        violation.accept(command + " was answered " + reply);
      else if (check.test(reply)) served.run();
    }, _ -> {});
  }

  /** Reads one key without an index. */
  OnlineWorkload.Question key(int position) {
    WrittenStates<SearchedValue> key = keys.get(position);
    return ask(List.of("EVAL", READ_KEY, "1", key.name()), reply -> {
      List<WireReply> row = items(reply);
      Optional<Fields> found = row.isEmpty()
          ? Optional.empty()
          : Optional.of(new Fields(Long.parseLong(text(row.getFirst())),
              row.getLast() instanceof WireReply.Text(String colour) ? colour : null));
      int state = key.explain(keyFloors[position], value -> value.appearances(judge, askedNanos).contains(found));
      if (state < 0)
        violation.accept(key.name() + " has " + found + ", and not one of " + key.from(keyFloors[position]));
      key.observe(state);
      return true;
    });
  }

  OnlineWorkload.Question list() {
    return ask(List.of("FT._LIST"), reply -> {
      for (int position = 0; position < indexes.size(); position++) {
        boolean isListed = items(reply).contains(new WireReply.Text(indexes.get(position).name()));
        explain(position, "FT._LIST", definition -> definition.exists() == isListed ? null : "the reply is " + reply);
      }
      return true;
    });
  }

  OnlineWorkload.Question query(int position, boolean byAlias, Kind kind, Filter filter) {
    String name = (byAlias ? SearchedIndexes.ALIAS : "") + indexes.get(position).name();
    List<String> command = switch (kind) {
      case SEARCH -> List.of("FT.SEARCH", name, filter.text, "RETURN", "2", "v", "c", "LIMIT", "0", ROWS_MAX);
      case KEYS_ONLY -> List.of("FT.SEARCH", name, filter.text, "NOCONTENT", "SORTBY", "v", "LIMIT", "0", ROWS_MAX);
      case ROWS -> List.of("FT.AGGREGATE", name, filter.text, "LOAD", "3", "@__key", "@v", "@c");
      case COUNT -> List.of("FT.AGGREGATE", name, filter.text, "GROUPBY", "0", "REDUCE", "COUNT", "0", "AS", "count");
      case INFO -> List.of("FT.INFO", name);
    };
    return ask(command, reply -> {
      boolean isCertain = indexes.get(position).from(indexFloors[position]).size() == 1;
      explain(position, command.toString(), definition -> {
        boolean isKnown = byAlias ? definition.hasAlias() : definition.exists();
        if (isKnown == reply.equals(NO_INDEX)) return "the reply is " + reply;
        return isKnown ? complaint(definition, kind, filter, reply, isCertain) : null;
      });
      return kind != Kind.INFO || reply.equals(NO_INDEX) || !isBuilding(pairs(reply));
    });
  }

  /** @param complaint says why a definition does not explain the reply; null: it does */
  private void explain(int position, String request, Function<Definition, String> complaint) {
    WrittenStates<Definition> index = indexes.get(position);
    List<String> complaints = new ArrayList<>();
    int state = index.explain(floor(indexFloors, position), definition -> {
      String found = complaint.apply(definition);
      complaints.add("if " + index.name() + " is " + definition + ": " + found);
      return found == null;
    });
    if (state < 0) violation.accept(request + " has a wrong reply: " + String.join("; ", complaints));
    index.observe(state);
  }

  /** @param isCertain the index has had no other definition, so the reply also shows the state of each key */
  private String complaint(Definition definition, Kind kind, Filter filter, WireReply reply, boolean isCertain) {
    List<WireReply> rows = items(reply).subList(1, items(reply).size());
    if (kind == Kind.INFO) return infoComplaint(definition, pairs(reply));
    if (kind == Kind.COUNT)
      return countComplaint(definition, filter,
          rows.isEmpty() ? 0 : Long.parseLong(text(pairs(rows.getFirst()).get("count"))), false);
    Map<String, Optional<Fields>> found = new TreeMap<>();
    for (int at = 0; at < rows.size(); at += kind == Kind.SEARCH ? 2 : 1) {
      String key = text(kind == Kind.ROWS ? pairs(rows.get(at)).get("__key") : rows.get(at));
      Optional<Fields> fields = kind == Kind.KEYS_ONLY
          ? Optional.empty()
          : Optional.of(fields(pairs(rows.get(kind == Kind.ROWS ? at : at + 1))));
      if (found.put(key, fields) != null) return key + " is returned twice";
    }
    long total = number(items(reply).getFirst());
    if (kind != Kind.ROWS && total != found.size())
      return "the total is " + total + ", but the keys are " + found.keySet();
    return keysComplaint(definition, filter, found, isCertain);
  }

  /** @param found the fields of each returned key, if the reply has them */
  private String keysComplaint(Definition definition, Filter filter, Map<String, Optional<Fields>> found,
      boolean isCertain) {
    for (int position = 0; position < keys.size(); position++) {
      WrittenStates<SearchedValue> key = keys.get(position);
      boolean isReturned = found.containsKey(key.name());
      Optional<Fields> shown = isReturned ? found.remove(key.name()) : Optional.empty();
      int state = key.explain(floor(keyFloors, position), value -> hits(definition, filter, key.name(), value)
          .anyMatch(hit -> hit.isPresent() == isReturned && (shown.isEmpty() || shown.equals(hit))));
      if (state < 0)
        return key.name() + (isReturned ? " is returned" : " is missing")
            + shown.map(fields -> " as " + fields).orElse("")
            + ", though it was one of " + key.from(floor(keyFloors, position));
      if (isCertain) key.observe(state);
    }
    return found.isEmpty() ? null : "no client has written " + found.keySet();
  }

  /** What the query may return for the value. An empty entry: nothing. */
  private Stream<Optional<Fields>> hits(Definition definition, Filter filter, String key, SearchedValue value) {
    if (!definition.covers(key, value)) return Stream.of(Optional.empty());
    return value.appearances(judge, askedNanos).stream().map(fields -> fields.filter(filter.test));
  }

  private String infoComplaint(Definition definition, Map<String, WireReply> info) {
    Map<String, WireReply> about = pairs(info.get("index_definition"));
    Definition shown = new Definition(SearchedValue.Type.valueOf(text(about.get("key_type"))),
        items(about.get("prefixes")).stream().map(WireReply::text).toList(), items(info.get("attributes")).size(),
        definition.hasAlias());
    if (!shown.equals(definition)) return "the reply shows " + shown;
    return countComplaint(definition, Filter.ALL, number(info.get("num_docs")), isBuilding(info));
  }

  private static boolean isBuilding(Map<String, WireReply> info) { return number(info.get("indexing")) != 0; }

  private String countComplaint(Definition definition, Filter filter, long count, boolean mayLack) {
    long least = 0;
    long most = 0;
    for (int position = 0; position < keys.size(); position++) {
      WrittenStates<SearchedValue> key = keys.get(position);
      List<Optional<Fields>> hits = key.from(floor(keyFloors, position)).stream()
          .flatMap(value -> hits(definition, filter, key.name(), value)).toList();
      if (!mayLack && hits.stream().allMatch(Optional::isPresent)) least++;
      if (hits.stream().anyMatch(Optional::isPresent)) most++;
    }
    return count >= least && count <= most ? null : "the count is " + count + ", and not from " + least + " to " + most;
  }

  private static Fields fields(Map<String, WireReply> row) {
    return new Fields(Long.parseLong(text(row.get("v"))),
        row.get("c") instanceof WireReply.Text(String colour) ? colour : null);
  }

  static Map<String, WireReply> pairs(WireReply reply) {
    Map<String, WireReply> pairs = new TreeMap<>();
    List<WireReply> flat = items(reply);
    for (int at = 0; at < flat.size(); at += 2) pairs.put(text(flat.get(at)), flat.get(at + 1));
    return pairs;
  }
}
