package io.vertikv.redis.filter;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;
import static io.vertikv.redis.reply.RespReply.integer;
import static io.vertikv.redis.reply.RespReply.simple;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Slice;
import io.vertikv.txn.Tx;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** BF.*. */
final class BloomCommands extends FilterCommands<BloomShape> {
  /** Redis' bookkeeping, which BF.INFO counts as size. */
  private static final int FILTER_OVERHEAD_BYTES = 32;
  private static final int LAYER_OVERHEAD_BYTES = 64;
  private static final List<String> INFO_OPTIONS = List.of("CAPACITY", "SIZE", "FILTERS", "ITEMS", "EXPANSION");
  private static final RespReply FULL = RespReply.error("ERR non scaling filter is full");
  private static final CommandError BAD_DATA = new CommandError("ERR received bad data");

  BloomCommands(BloomType type) { super(type, Category.BLOOM); }

  List<CommandSpec> table() {
    return List.of(
        writing("BF.RESERVE", -4, (tx, args) -> create(tx, args, BloomOptions.ofReserve(args)::shape)).denyOom().fast()
            .syntax("key error-rate:double capacity:integer [EXPANSION expansion:integer] [NONSCALING]")
            .doc(MODULE, "1.0.0", CONSTANT, "Creates an empty Bloom filter."),
        writing("BF.ADD", 3, this::addOne).denyOom().syntax("key item")
            .doc(MODULE, "1.0.0", PER_ITEM, "Adds an item to a Bloom filter."),
        writing("BF.MADD", -3, (tx, args) -> RespReply.array(add(tx, args, new BloomOptions()))).denyOom()
            .syntax("key item...").doc(MODULE, "1.0.0", PER_ITEM, "Adds items to a Bloom filter."),
        writing("BF.INSERT", -4, (tx, args) -> RespReply.array(add(tx, args, BloomOptions.ofInsert(args)))).denyOom()
            .syntax("key [CAPACITY capacity:integer] [ERROR error-rate:double] [EXPANSION expansion:integer] "
                + "[NOCREATE] [NONSCALING] ITEMS item...")
            .doc(MODULE, "1.0.0", PER_ITEM, "Adds items to a Bloom filter, with the parameters for a new one."),
        reading("BF.EXISTS", 3, this::exists).syntax("key item")
            .doc(MODULE, "1.0.0", PER_ITEM, "Tests whether a Bloom filter may contain an item."),
        reading("BF.MEXISTS", -3, this::existsEach).syntax("key item...")
            .doc(MODULE, "1.0.0", PER_ITEM, "Tests which items a Bloom filter may contain."),
        reading("BF.CARD", 2, this::card).syntax("key")
            .doc(MODULE, "2.4.4", CONSTANT, "Returns the number of items added to a Bloom filter."),
        reading("BF.INFO", -2, this::info).syntax("key [" + String.join(" | ", INFO_OPTIONS) + "]")
            .doc(MODULE, "1.0.0", CONSTANT, "Returns the parameters and counts of a Bloom filter."),
        reading("BF.DEBUG", 2, this::debug).syntax("key")
            .doc(MODULE, "1.0.0", "O(S) with S sub-filters.", "Describes each sub-filter of a Bloom filter."),
        reading("BF.SCANDUMP", 3, this::scanDump).uses(KeyUse.READ).syntax("key iterator:integer")
            .doc(MODULE, "1.0.0", PER_BYTE, "Returns the next chunk of a Bloom filter."),
        writing("BF.LOADCHUNK", 4, this::loadChunk).denyOom().syntax("key iterator:integer data")
            .doc(MODULE, "1.0.0", PER_BYTE, "Stores a chunk from BF.SCANDUMP."));
  }

  private RespReply addOne(Tx tx, Args args) {
    RespReply reply = add(tx, args, new BloomOptions()).getFirst();
    // Redis replicates a BF.ADD that a full filter has refused. When that is replayed, nothing is lost.
    boolean replayed = tx.expiryMillis() == 0;
    return replayed && reply.equals(FULL) ? new RespReply.Bool(false) : reply;
  }

  /** The replies end at the first item that does not fit. */
  private List<RespReply> add(Tx tx, Args args, BloomOptions options) {
    List<Slice> items = items(tx, args, options.firstItem());
    StoredFilter<BloomShape> stored = open(tx, args, options::shape);
    BloomFilter filter = filter(stored);
    long before = stored.shape().items();
    List<RespReply> replies = new ArrayList<>();
    for (Slice item : filter.prefetching(items)) {
      Insertion outcome = filter.add(item);
      if (outcome == Insertion.FULL) {
        replies.add(FULL);
        break;
      }
      replies.add(new RespReply.Bool(outcome == Insertion.ADDED));
    }
    if (stored.shape().items() != before) stored.save(args);
    return replies;
  }

  @Override
  BloomFilter filter(StoredFilter<BloomShape> stored) { return new BloomFilter(stored.shape(), stored.bytes()); }

  private RespReply card(Tx tx, Args args) {
    StoredFilter<BloomShape> filter = StoredFilter.find(tx, KeyEntry.of(tx, args.key(1), type.tag()), type);
    return integer(filter == null ? 0 : filter.shape().items());
  }

  private RespReply info(Tx tx, Args args) {
    if (args.count() > 3) throw Parse.wrongArity(args);
    BloomShape shape = existing(tx, args).shape();
    long size = FILTER_OVERHEAD_BYTES + (long) LAYER_OVERHEAD_BYTES * shape.layers() + shape.sizeBytes();
    List<RespReply> pairs = List.of(
        simple("Capacity"), integer(shape.capacity()),
        simple("Size"), integer(size),
        simple("Number of filters"), integer(shape.layers()),
        simple("Number of items inserted"), integer(shape.items()),
        simple("Expansion rate"), shape.scales() ? integer(shape.expansion()) : RespReply.NIL);
    if (args.count() == 2) return RespReply.map(pairs);
    for (int i = 0; i < INFO_OPTIONS.size(); i++) {
      if (!args.is(2, INFO_OPTIONS.get(i))) continue;
      List<RespReply> pair = pairs.subList(2 * i, 2 * i + 2);
      return new RespReply.ByProtocol(RespReply.array(pair.getLast()), RespReply.map(pair));
    }
    throw new CommandError("Invalid information value");
  }

  private RespReply debug(Tx tx, Args args) {
    BloomShape shape = existing(tx, args).shape();
    List<RespReply> lines = args.replyItems();
    lines.add(RespReply.bulk("size:" + shape.items()));
    for (int i = 0; i < shape.layers(); i++) {
      BloomShape.Layer layer = shape.layer(i);
      lines.add(RespReply.bulk("bytes:%s bits:%s hashes:%s hashwidth:64 capacity:%s size:%s ratio:%s".formatted(
          shape.length(i), shape.bits(i), layer.hashes(), layer.capacity(), shape.items(i), text(layer.errorRate()))));
    }
    return RespReply.array(lines);
  }

  /** As C's %g. */
  private static String text(double rate) {
    BigDecimal rounded = new BigDecimal(rate).round(new MathContext(6, RoundingMode.HALF_EVEN));
    return String.format(Locale.ROOT, "%g", rounded).replaceFirst("\\.?0*(e.*)?$", "$1");
  }

  private RespReply scanDump(Tx tx, Args args) {
    StoredFilter<BloomShape> filter = existing(tx, args);
    return chunk(filter, args.integer(2, new CommandError("Second argument must be numeric")), RespReply.bulk(""));
  }

  private RespReply loadChunk(Tx tx, Args args) {
    long iterator = args.integer(2, new CommandError("ERR Second argument must be numeric"));
    if (iterator == AFTER_HEADER && find(tx, args) == null) return create(tx, args, () -> header(args, BAD_DATA));
    StoredFilter<BloomShape> filter = existing(tx, args);
    if (iterator <= 0 || iterator < args.length(3)) throw BAD_DATA;
    long offset = iterator - AFTER_HEADER - args.length(3);
    if (!filter.shape().contains(offset)) throw new CommandError("ERR invalid offset - no link found");
    if (args.length(3) > filter.shape().restOfLayer(offset))
      throw new CommandError("ERR invalid chunk - Too big for current filter");
    return load(filter, offset, args);
  }
}
