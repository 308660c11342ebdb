package io.vertikv.search.aggregate;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.index.SearchRound;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.index.WordCounts;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.search.naive.NaiveStorage;
import io.vertikv.search.read.IndexRead;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** One index in memory, whose keys a test divides among any number of stores. */
public final class DividedIndex {
  private static final Pattern WORD = Pattern.compile("`([^`]*)`|\\S+");
  /** For the counts, the page, its fields, and its fields again after each of three writes. */
  private static final int ROUNDS_MAX = 6;

  /** Counts what is taken. */
  static final class CountedMemory implements SearchMemory {
    long bytesMax = 1L << 30;
    long taken;

    @Override
    public boolean take(long bytes) {
      taken += bytes;
      return true;
    }

    @Override
    public void giveBack(long bytes) { taken -= bytes; }

    @Override
    public long bytesMax() { return bytesMax; }
  }

  final CountedMemory memory = new CountedMemory();
  private final MemoryTx rows = new MemoryTx();
  private final IndexSpec definition;
  private final SearchIndex index;
  private final List<Integer> partBytes = new ArrayList<>();
  private final List<byte[]> sent = new ArrayList<>();
  private SearchRound first = SearchRound.first(SearchRound.Protocol.MARKED_ROWS);
  private Runnable betweenRounds = () -> {};
  /** A query's clock advances by a nanosecond at each reading. */
  long nanosMax = Long.MAX_VALUE;

  public DividedIndex(String definitionWords) {
    this(IndexSpec.of(1, "i", Arrays.stream(definitionWords.split(" ")).map(Bytes::utf8).toList()));
  }

  private DividedIndex(IndexSpec definition) {
    this.definition = definition;
    index = new NaiveStorage().open(definition);
  }

  /** For time series. */
  public static DividedIndex ofLabels() { return new DividedIndex(LabelIndex.definition(0)); }

  /** Words are divided by spaces, unless they are between backquotes. A word such as {@code <1,2>} is a vector of FLOAT32. */
  public static Args args(String command) {
    return Args.of(0, WORD.matcher(command).results().map(word -> word.group(1) == null ? word.group() : word.group(1))
        .map(word -> word.matches("<.+>") ? vector(word) : word.getBytes(StandardCharsets.UTF_8))
        .toArray(byte[][]::new));
  }

  private static byte[] vector(String word) {
    String[] numbers = word.substring(1, word.length() - 1).split(",", -1);
    ByteBuffer blob = ByteBuffer.allocate(Float.BYTES * numbers.length).order(ByteOrder.LITTLE_ENDIAN);
    for (String number : numbers) blob.putFloat(Float.parseFloat(number));
    return blob.array();
  }

  public DividedIndex withMemory(long bytes) {
    memory.bytesMax = bytes;
    return this;
  }

  public DividedIndex write(String... commands) {
    for (String command : commands) {
      Args args = args(command);
      DataTable.COMMANDS.find(args).handler().run(rows, args);
      rows.commit();
      index.update(new Key(0, args.bytes(1)), rows);
    }
    return this;
  }

  /** The reply in RESP2, or the error. */
  public String ask(ReadCommand command, int stores, String words) {
    try {
      return shown(run(command, stores, args(words), 2));
    } catch (CommandError refusal) {
      return refusal.text();
    }
  }

  /** As in a cluster whose version allows only this protocol. */
  public DividedIndex with(SearchRound.Protocol protocol) {
    first = SearchRound.first(protocol);
    return this;
  }

  /** For each round of the last command but that of the counts: its page, if it has one, and then its parts. */
  List<byte[]> sent() {
    return sent;
  }

  /** @param change runs before each round but the first */
  public DividedIndex betweenRounds(Runnable change) {
    betweenRounds = change;
    return this;
  }

  /** For each round of the last command, the bytes of its largest part. */
  public List<Integer> partBytes() {
    return partBytes;
  }

  public RespReply run(ReadCommand command, int stores, Args args, int protocol) {
    partBytes.clear();
    sent.clear();
    for (SearchRound round = first; partBytes.size() < ROUNDS_MAX;) {
      if (!partBytes.isEmpty()) betweenRounds.run();
      List<WordCounts> counts = atStores(command, stores, args, round, IndexRead::countsFirst);
      if (counts.getFirst() != null) {
        partBytes.add(0);
        round = round.with(counts.stream().reduce(WordCounts::plus).orElseThrow());
        continue;
      }
      List<byte[]> parts = atStores(command, stores, args, round, IndexRead::runAtStore).reversed();
      if (round.page() != null) sent.add(round.page().array());
      sent.addAll(parts);
      partBytes.add(parts.stream().mapToInt(part -> part.length).max().orElseThrow());
      try (QueryBudget budget = budget()) {
        parts.forEach(part -> budget.keep(part.length));
        switch (command.parser().parse(definition, args, budget).conclude(parts, round,
            new IndexRead.Asker(protocol, "", memory, _ -> true), budget)) {
          case IndexRead.Replied(RespReply reply) -> {
            return reply;
          }
          case IndexRead.Located(Bytes page) -> round = round.at(page);
        }
      }
    }
    throw new AssertionError("no reply after " + ROUNDS_MAX + " rounds");
  }

  /** Of a command of one round. */
  public List<byte[]> parts(ReadCommand command, int stores, Args args) {
    return atStores(command, stores, args, SearchRound.ONLY, IndexRead::runAtStore);
  }

  /** Of {@link #parts}. */
  RespReply merge(ReadCommand command, List<byte[]> parts, Args args) {
    try (QueryBudget budget = budget()) {
      return command.parser().parse(definition, args, budget).merge(parts, new IndexRead.Asker(2, "", memory), budget);
    }
  }

  /** The reads that one store with so many regions leaves to the client's node. */
  public List<IndexRead.Remainder> remainders(ReadCommand command, int regions, Args args) {
    try (QueryBudget budget = budget(); SearchView view = index.view()) {
      IndexRead read = command.parser().parse(definition, args, budget);
      byte[] part = read
          .runAtStore(new QueryScope(view, 0, rows, List.of(share(0, 1)), true, 1, budget, SearchRound.ONLY,
              () -> IntStream.range(0, regions).mapToObj(region -> share(region, regions)).toList()));
      return read.remainders(List.of(part), 0, budget);
    }
  }

  /** Each of several stores has two ranges, which are not adjacent. */
  private <T> List<T> atStores(ReadCommand command, int stores, Args args, SearchRound round,
      BiFunction<IndexRead, QueryScope, T> step) {
    List<T> answers = new ArrayList<>();
    for (int store = 0; store < stores; store++) {
      List<KeyRange> ranges = stores == 1
          ? List.of(share(0, 1))
          : List.of(share(store, 2 * stores), share(store + stores, 2 * stores));
      try (QueryBudget budget = budget(); SearchView view = index.view()) {
        answers.add(step.apply(command.parser().parse(definition, args, budget),
            new QueryScope(view, 0, rows, ranges, stores == 1, 1, budget, round, () -> ranges)));
      }
    }
    return answers;
  }

  private static KeyRange share(int which, int shares) {
    return new KeyRange(RedisKeys.databaseFrom(0, which * KeyHash.SLOTS / shares, 0).start(),
        RedisKeys.databaseFrom(0, (which + 1) * KeyHash.SLOTS / shares, 0).start());
  }

  public QueryBudget budget() {
    return new QueryBudget(memory, new AtomicLong()::incrementAndGet, nanosMax, () -> false);
  }

  public static String shown(RespReply reply) {
    return switch (reply) {
      case RespReply.Array(List<RespReply> items) -> "[" + shown(items) + "]";
      case RespReply.MapOf(List<RespReply> flat) -> "{" + shown(flat) + "}";
      case RespReply.Bulk(byte[] array, int offset, int length) ->
        new String(array, offset, length, StandardCharsets.UTF_8);
      case RespReply.Simple(String text) -> text;
      case RespReply.Int(long value) -> Long.toString(value);
      case RespReply.SetOf(List<RespReply> items) -> "[" + shown(items) + "]";
      case RespReply.Decimal(double value) -> String.format(Locale.ROOT, "%g", value);
      case RespReply.Nil _ -> "nil";
      case RespReply.Encoded(byte[] bytes) -> new String(bytes, StandardCharsets.UTF_8)
          .replaceAll("[*$%]\\d+\r\n|(?m:^[:+,])", "").replace("\r\n", " ").strip();
      default -> throw new AssertionError(reply);
    };
  }

  private static String shown(List<RespReply> items) {
    return String.join(" ", items.stream().map(DividedIndex::shown).toList());
  }
}
