package io.vertikv.proof.check.search;

import static io.vertikv.proof.check.search.LabelledKeys.COLOUR;
import static io.vertikv.proof.check.search.LabelledKeys.MARK;

import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.check.search.SearchedKeys.Write;
import io.vertikv.proof.check.search.SearchedValue.Fields;
import io.vertikv.proof.wire.WireReply;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Clients write time series with labels, and query them by label, at any node. A query is no snapshot, so each series is
 * checked by itself: it must show a state that it had between the request and the reply. In the end every node must answer.
 */
public final class LabelWorkload implements OnlineWorkload {
  private static final int CLIENTS = 3;
  private static final String ALL = MARK + "=labels";
  private static final WireReply TIMED_OUT = new WireReply.Failure("Timeout limit was reached");

  /** A query's conditions, and the same as a test of a colour, which may be null. */
  private record Filter(List<String> words, Predicate<String> test) {}

  private static final List<Filter> FILTERS = List.of(
      new Filter(List.of(ALL), _ -> true),
      new Filter(List.of(COLOUR + "=red"), "red"::equals),
      new Filter(List.of(COLOUR + "=(red,blue)"), colour -> colour != null),
      new Filter(List.of(ALL, COLOUR + "!=red"), colour -> !"red".equals(colour)),
      new Filter(List.of(ALL, COLOUR + "="), colour -> colour == null));
  private static final List<String> NAMES = List.of("TS.QUERYINDEX");
  private static final List<List<String>> QUERIES = List.of(
      List.of("TS.MGET", "LATEST", "SELECTED_LABELS", COLOUR, "FILTER"),
      List.of("TS.MRANGE", "-", "+", "LATEST", "SELECTED_LABELS", COLOUR, "FILTER"),
      List.of("TS.MREVRANGE", "-", "+", "LATEST", "SELECTED_LABELS", COLOUR, "COUNT", "1", "FILTER"),
      NAMES);

  private final Consumer<String> violation;
  private final ExpiryJudge judge;
  private final Supplier<List<Integer>> nodes;
  private final LabelledKeys keys;
  /** The nodes that have yet to answer the last query; null: that stage has not begun. */
  private Set<Integer> due;
  private int writing;
  private boolean stopped;
  private long writes;
  private long reads;

  /** @param nodes those that must answer in the end */
  public LabelWorkload(Consumer<String> violation, ExpiryJudge judge, Supplier<List<Integer>> nodes) {
    this.violation = violation;
    this.judge = judge;
    this.nodes = nodes;
    keys = new LabelledKeys(judge);
  }

  /** Commands that list the workload's series, for the comparison of a store's index with its rows. */
  public static List<List<String>> listings() {
    return FILTERS.stream().map(filter -> command(NAMES, filter)).toList();
  }

  private static List<String> command(List<String> query, Filter filter) {
    return Stream.concat(query.stream(), filter.words.stream()).toList();
  }

  @Override
  public int clients() { return CLIENTS; }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (stopped) return writing > 0 ? null : lastRead(node);
    if (random.nextBoolean()) return write(keys.begin(random));
    return read(QUERIES.get(random.nextInt(QUERIES.size())), FILTERS.get(random.nextInt(FILTERS.size())), () -> {});
  }

  private Question lastRead(int node) {
    if (due == null) due = new TreeSet<>(nodes.get());
    return due.contains(node) ? read(QUERIES.getFirst(), FILTERS.getFirst(), () -> due.remove(node)) : null;
  }

  private Question write(Write write) {
    writing++;
    return new Question(write.commands().size() == 1 ? write.commands().getFirst() : write.asScript(), reply -> {
      if (reply instanceof WireReply.Failure)
        violation.accept("%.300s was answered %s".formatted(write.commands(), reply));
      for (WrittenStates<SearchedValue> key : write.keys()) {
        key.acknowledge();
        key.last().acknowledged(judge.nowNanos());
      }
      writing--;
      writes++;
    }, isUnknown -> {
      for (WrittenStates<SearchedValue> key : write.keys()) {
        if (isUnknown) key.abandon();
        else if (!key.refuse()) violation.accept("a client has read a refused write of " + key.name());
      }
      writing--;
    });
  }

  private Question read(List<String> query, Filter filter, Runnable served) {
    List<String> command = command(query, filter);
    long askedNanos = judge.nowNanos();
    int[] floors = keys.all().stream().mapToInt(WrittenStates::floor).toArray();
    return new Question(command, reply -> {
      if (reply.equals(TIMED_OUT)) return;
      String complaint = reply instanceof WireReply.Failure
          ? "it is an error"
          : complaint(WireReply.items(reply), filter, floors, askedNanos);
      if (complaint != null) violation.accept("%s has a wrong reply: %s, in %s".formatted(command, complaint, reply));
      reads++;
      served.run();
    }, _ -> {});
  }

  /** Null: the rows are right. */
  private String complaint(List<WireReply> rows, Filter filter, int[] floors, long askedNanos) {
    SortedMap<String, Optional<Fields>> found = new TreeMap<>();
    for (WireReply row : rows) {
      boolean isName = row instanceof WireReply.Text;
      String name = WireReply.text(isName ? row : WireReply.items(row).getFirst());
      if (!found.tailMap(name).isEmpty()) return name + " is returned twice or out of order";
      found.put(name, isName ? Optional.empty() : Optional.of(fields(WireReply.items(row))));
    }
    for (int position = 0; position < keys.all().size(); position++) {
      WrittenStates<SearchedValue> key = keys.all().get(position);
      int floor = position < floors.length ? floors[position] : 0;
      boolean isReturned = found.containsKey(key.name());
      Optional<Fields> shown = isReturned ? found.remove(key.name()) : Optional.empty();
      int state = key.explain(floor, value -> value.appearances(judge, askedNanos).stream()
          .map(fields -> fields.filter(each -> filter.test.test(each.colour())))
          .anyMatch(hit -> hit.isPresent() == isReturned && (shown.isEmpty() || shown.equals(hit))));
      if (state < 0)
        return key.name() + (isReturned ? " is returned" : " is missing") + ", though it was one of " + key.from(floor);
      key.observe(state);
    }
    return found.isEmpty() ? null : "no client has labelled " + found.keySet();
  }

  /** @param row a name, the selected label, and a sample or a list of them. Without a sample, the version is 0. */
  private static Fields fields(List<WireReply> row) {
    WireReply colour = WireReply.items(WireReply.items(row.get(1)).getFirst()).getLast();
    WireReply value = row.getLast();
    while (value instanceof WireReply.Items(List<WireReply> items))
      value = items.isEmpty() ? new WireReply.Text("0") : items.getLast();
    return new Fields((long) Double.parseDouble(WireReply.text(value)),
        colour instanceof WireReply.Text(String name) ? name : null);
  }

  @Override
  public void stop() { stopped = true; }

  @Override
  public boolean isOver() { return due != null && due.isEmpty(); }

  @Override
  public String summary() {
    return "labels: %,d writes acknowledged, %,d reads checked, %d writes under way%s".formatted(writes, reads, writing,
        due == null || due.isEmpty() ? "" : "; last reads are due at the nodes " + due);
  }
}
