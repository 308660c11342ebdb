package io.vertikv.proof.check.search;

import io.vertikv.proof.check.online.OnlineWorkload;
import io.vertikv.proof.check.search.SearchReading.Filter;
import io.vertikv.proof.check.search.SearchReading.Kind;
import io.vertikv.proof.wire.WireReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Clients write hashes and JSON documents, create, alter, alias and drop indexes of them, and query those, all at any node. Each
 * {@link SearchReading} checks one reply. In the end every node must answer for every index, with what the keys hold.
 */
public final class SearchWorkload implements OnlineWorkload {
  private static final int CLIENTS = 5;
  private static final int REQUESTS_PER_DEFINITION = 10;
  /** A filter by version admits about so many of the newest ones. */
  private static final int RECENT_VERSIONS = 20;

  /** A read that is repeated until it is served. @param node 0: any */
  private record Due(int node, Function<SearchReading, Question> read) {}

  /** A MULTI block that is sent one command at a time. @param exec its last question */
  private record Block(Queue<List<String>> commands, Question exec) {}

  private final Consumer<String> violation;
  private final ExpiryJudge judge;
  private final Supplier<List<Integer>> nodes;
  private final SearchedKeys keys;
  private final SearchedIndexes indexes = new SearchedIndexes();
  /** By client. */
  private final Map<Integer, Block> blocks = new HashMap<>();
  /** By client: the next request is a query, which must show the client's own write. */
  private final BitSet hasWritten = new BitSet();
  /** The last checks, in stages; null: they have not begun. */
  private Queue<List<Due>> stages;
  private int writing;
  private boolean defining;
  private boolean stopped;
  private long writes;
  private long reads;

  /** @param nodes those that must answer in the end */
  public SearchWorkload(Consumer<String> violation, ExpiryJudge judge, Supplier<List<Integer>> nodes) {
    this.violation = violation;
    this.judge = judge;
    this.nodes = nodes;
    keys = new SearchedKeys(judge);
  }

  /** Whether the index is one of this workload, with the fields v and c. */
  public static boolean isOwn(String index) {
    return index.startsWith(SearchedIndexes.NAME);
  }

  @Override
  public int clients() { return CLIENTS; }

  @Override
  public Question next(int client, int node, RandomGenerator random) {
    if (blocks.containsKey(client)) return nextOfBlock(client);
    if (!defining && indexes.settled() < (stopped ? 1 : 2)) return define(client, indexes.begin(true, random), random);
    if (stopped) return writing > 0 || defining ? null : lastRead(node);
    if (!defining && random.nextInt(REQUESTS_PER_DEFINITION) == 0)
      return define(client, indexes.begin(false, random), random);
    boolean readsNow = indexes.settled() > 0
        && (hasWritten.get(client) ? random.nextInt(3) > 0 : random.nextInt(3) == 0);
    hasWritten.set(client, !readsNow);
    return readsNow ? read(random) : write(client, random);
  }

  private Question define(int client, SearchedIndexes.Change change, RandomGenerator random) {
    defining = true;
    List<List<String>> commands = change.commands();
    if (commands.size() == 1) return define(change, commands.getFirst(), change.reply());
    if (random.nextInt(3) == 0) return define(change, change.asScript(), change.reply());
    return beginBlock(client, commands,
        define(change, List.of("EXEC"), new WireReply.Items(Collections.nCopies(commands.size(), change.reply()))));
  }

  private Question define(SearchedIndexes.Change change, List<String> command, WireReply expected) {
    return new Question(command, reply -> {
      if (!reply.equals(expected)) violation.accept(change.commands() + " was answered " + reply);
      change.index().acknowledge();
      defining = false;
    }, isUnknown -> {
      fail(change.index(), isUnknown);
      defining = false;
    });
  }

  private void fail(WrittenStates<?> written, boolean isUnknown) {
    if (isUnknown) written.abandon();
    else if (!written.refuse()) violation.accept("a client has read a refused write of " + written.name());
  }

  private Question write(int client, RandomGenerator random) {
    SearchedKeys.Write write = keys.begin(random);
    writing++;
    if (write.commands().size() == 1) return commit(write, write.commands().getFirst());
    if (random.nextBoolean()) return commit(write, write.asScript());
    return beginBlock(client, write.commands(), commit(write, List.of("EXEC")));
  }

  private Question beginBlock(int client, List<List<String>> commands, Question exec) {
    blocks.put(client, new Block(new ArrayDeque<>(commands), exec));
    return new Question(List.of("MULTI"), _ -> {}, _ -> disconnected(client));
  }

  private Question nextOfBlock(int client) {
    List<String> command = blocks.get(client).commands.poll();
    if (command == null) return blocks.remove(client).exec;
    // After a refusal, EXEC is refused too.
    return new Question(command, _ -> {}, isLost -> {
      if (isLost) disconnected(client);
    });
  }

  private Question commit(SearchedKeys.Write write, List<String> command) {
    return new Question(command, reply -> {
      List<WireReply> parts = reply instanceof WireReply.Items(List<WireReply> items) ? items : List.of(reply);
      if (parts.stream().anyMatch(WireReply.Failure.class::isInstance))
        violation.accept("%.300s was answered %s".formatted(write.commands(), reply));
      for (WrittenStates<SearchedValue> key : write.keys()) {
        key.acknowledge();
        key.last().acknowledged(judge.nowNanos());
      }
      writing--;
      writes++;
    }, isUnknown -> fail(write, isUnknown));
  }

  private void fail(SearchedKeys.Write write, boolean isUnknown) {
    write.keys().forEach(key -> fail(key, isUnknown));
    writing--;
  }

  @Override
  public boolean isInTransaction(int client) { return blocks.containsKey(client); }

  @Override
  public void disconnected(int client) {
    if (blocks.remove(client) instanceof Block block) block.exec.failed().accept(false);
  }

  private SearchReading reading(Runnable served) {
    return new SearchReading(keys, indexes, judge, violation, () -> {
      reads++;
      served.run();
    });
  }

  private Question read(RandomGenerator random) {
    SearchReading reading = reading(() -> {});
    int choice = random.nextInt(12);
    if (choice == 0) return reading.list();
    if (choice == 1 && !keys.all().isEmpty()) return reading.key(random.nextInt(keys.all().size()));
    int index = random.nextInt(indexes.all().size());
    // Most abandoned names have no index.
    if (random.nextInt(4) > 0)
      while (indexes.all().get(index).isAbandoned()) index = (index + 1) % indexes.all().size();
    Filter filter = switch (random.nextInt(4)) {
      case 0 -> Filter.colour(SearchedKeys.COLOURS.get(random.nextInt(SearchedKeys.COLOURS.size())));
      case 1 -> Filter.from(keys.lastVersion() - random.nextInt(RECENT_VERSIONS));
      default -> Filter.ALL;
    };
    Kind kind = random.nextBoolean() ? Kind.SEARCH : Kind.values()[random.nextInt(Kind.values().length)];
    return reading.query(index, random.nextInt(indexes.all().get(index).last().hasAlias() ? 2 : 12) == 0, kind, filter);
  }

  private Question lastRead(int node) {
    if (stages == null) stages = lastStages();
    while (!stages.isEmpty() && stages.element().isEmpty()) stages.remove();
    if (stages.isEmpty()) return null;
    List<Due> stage = stages.element();
    Due due = stage.stream().filter(each -> each.node == 0 || each.node == node).findFirst().orElse(null);
    if (due == null) return null;
    // The next client takes another one.
    stage.remove(due);
    stage.add(due);
    return due.read.apply(reading(() -> stage.remove(due)));
  }

  /** The keys with a write of unknown outcome are read before and after the queries, so a query can show no other state of them. */
  private Queue<List<Due>> lastStages() {
    List<Due> rows = IntStream.range(0, keys.all().size()).filter(key -> keys.all().get(key).isAbandoned())
        .mapToObj(key -> new Due(0, reading -> reading.key(key))).toList();
    List<Due> queries = new ArrayList<>();
    for (int node : nodes.get()) queries.add(new Due(node, SearchReading::list));
    for (int index : IntStream.range(0, indexes.all().size()).toArray()) {
      if (indexes.all().get(index).isAbandoned() || !indexes.all().get(index).last().exists()) continue;
      queries.add(new Due(0, reading -> reading.query(index, false, Kind.INFO, Filter.ALL)));
      for (int node : nodes.get())
        queries.add(new Due(node, reading -> reading.query(index, false, Kind.SEARCH, Filter.ALL)));
    }
    return new ArrayDeque<>(List.of(new ArrayList<>(rows), queries, new ArrayList<>(rows)));
  }

  @Override
  public void stop() { stopped = true; }

  @Override
  public boolean isOver() { return stages != null && stages.isEmpty(); }

  @Override
  public String summary() {
    String due = stages == null || stages.isEmpty()
        ? ""
        : "; last reads are due at the nodes " + stages.element().stream().map(Due::node).toList();
    return "search: %,d writes acknowledged, %,d reads checked, %d writes under way%s".formatted(writes, reads, writing,
        due);
  }
}
