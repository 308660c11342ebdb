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
import io.vertikv.redis.type.Slice;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.List;

/** CF.*. */
final class CuckooCommands extends FilterCommands<CuckooShape> {
  /** Redis' bookkeeping, which CF.INFO counts as size. */
  private static final int FILTER_OVERHEAD_BYTES = 40;
  private static final int LAYER_OVERHEAD_BYTES = 16;
  /** A filter with so many layers takes no more items. As in Redis, it is checked once for each command. */
  private static final int EXPANSIONS_MAX = 32;
  private static final String INSERT_SYNTAX = "key [CAPACITY capacity:integer] [NOCREATE] ITEMS item...";
  private static final CommandError BAD_POSITION = new CommandError("Invalid position");

  CuckooCommands(CuckooType type) { super(type, Category.CUCKOO); }

  List<CommandSpec> table() {
    return List.of(
        writing("CF.RESERVE", -3, this::reserve).denyOom().fast()
            .syntax("key capacity:integer [BUCKETSIZE bucketsize:integer] [MAXITERATIONS maxiterations:integer] "
                + "[EXPANSION expansion:integer]")
            .doc(MODULE, "1.0.0", CONSTANT, "Creates an empty Cuckoo filter."),
        writing("CF.ADD", 3, (tx, args) -> addOne(tx, args, false)).denyOom().syntax("key item")
            .doc(MODULE, "1.0.0", PER_ITEM, "Adds an item to a Cuckoo filter."),
        writing("CF.ADDNX", 3, (tx, args) -> addOne(tx, args, true)).denyOom().syntax("key item")
            .doc(MODULE, "1.0.0", PER_ITEM, "Adds an item that a Cuckoo filter does not contain."),
        writing("CF.INSERT", -4, (tx, args) -> insert(tx, args, false)).denyOom().syntax(INSERT_SYNTAX)
            .doc(MODULE, "1.0.0", PER_ITEM, "Adds items to a Cuckoo filter."),
        writing("CF.INSERTNX", -4, (tx, args) -> insert(tx, args, true)).denyOom().syntax(INSERT_SYNTAX)
            .doc(MODULE, "1.0.0", PER_ITEM, "Adds the items that a Cuckoo filter does not contain."),
        reading("CF.EXISTS", 3, this::exists).syntax("key item")
            .doc(MODULE, "1.0.0", PER_ITEM, "Tests whether a Cuckoo filter may contain an item."),
        reading("CF.MEXISTS", -3, this::existsEach).syntax("key item...")
            .doc(MODULE, "1.0.0", PER_ITEM, "Tests which items a Cuckoo filter may contain."),
        reading("CF.COUNT", 3, this::count).syntax("key item")
            .doc(MODULE, "1.0.0", PER_ITEM, "Estimates how often a Cuckoo filter contains an item."),
        writing("CF.DEL", 3, this::delete).fast().syntax("key item")
            .doc(MODULE, "1.0.0", PER_ITEM, "Deletes one occurrence of an item from a Cuckoo filter."),
        writing("CF.COMPACT", 2, this::compact).syntax("key")
            .doc(MODULE, "1.0.0", PER_BYTE, "Moves the items of a Cuckoo filter into its older sub-filters."),
        reading("CF.INFO", 2, this::info).syntax("key")
            .doc(MODULE, "1.0.0", CONSTANT, "Returns the parameters and counts of a Cuckoo filter."),
        reading("CF.DEBUG", 2, this::debug).syntax("key")
            .doc(MODULE, "1.0.0", CONSTANT, "Describes a Cuckoo filter in one line."),
        reading("CF.SCANDUMP", 3, this::scanDump).uses(KeyUse.READ).syntax("key iterator:integer")
            .doc(MODULE, "1.0.0", PER_BYTE, "Returns the next chunk of a Cuckoo filter."),
        writing("CF.LOADCHUNK", 4, this::loadChunk).denyOom().syntax("key iterator:integer data")
            .doc(MODULE, "1.0.0", PER_BYTE, "Stores a chunk from CF.SCANDUMP."));
  }

  private RespReply reserve(Tx tx, Args args) {
    CuckooShape shape = CuckooOptions.ofReserve(args);
    return create(tx, args, () -> shape);
  }

  private RespReply addOne(Tx tx, Args args, boolean onlyNew) {
    Insertion outcome = add(tx, args, CuckooOptions.DEFAULTS, onlyNew).getFirst();
    if (outcome == Insertion.FULL) throw new CommandError("Filter is full");
    return new RespReply.Bool(outcome == Insertion.ADDED);
  }

  private RespReply insert(Tx tx, Args args, boolean onlyNew) {
    RespReply added = onlyNew ? integer(1) : new RespReply.Bool(true);
    RespReply full = onlyNew ? integer(-1) : new RespReply.ByProtocol(integer(-1), new RespReply.Bool(false));
    return RespReply.array(add(tx, args, CuckooOptions.ofInsert(args), onlyNew).stream().map(each -> switch (each) {
      case ADDED -> added;
      case PRESENT -> integer(0);
      case FULL -> full;
    }).toList());
  }

  private List<Insertion> add(Tx tx, Args args, CuckooOptions options, boolean onlyNew) {
    List<Slice> items = items(tx, args, options.firstItem());
    StoredFilter<CuckooShape> stored = open(tx, args, options::shape);
    if (stored.shape().layers() >= EXPANSIONS_MAX) throw new CommandError("Maximum expansions reached");
    CuckooFilter filter = filter(stored);
    List<Insertion> outcomes = new ArrayList<>();
    for (Slice each : filter.prefetching(items)) {
      Fingerprint item = Fingerprint.of(each);
      outcomes.add(onlyNew && filter.contains(item) ? Insertion.PRESENT : filter.add(item));
    }
    if (outcomes.contains(Insertion.ADDED)) stored.save(args);
    return outcomes;
  }

  @Override
  CuckooFilter filter(StoredFilter<CuckooShape> stored) { return new CuckooFilter(stored.shape(), stored.bytes()); }

  private RespReply count(Tx tx, Args args) {
    StoredFilter<CuckooShape> stored = find(tx, args);
    return integer(stored == null ? 0 : filter(stored).count(args.slice(2)));
  }

  private RespReply delete(Tx tx, Args args) {
    StoredFilter<CuckooShape> stored = find(tx, args);
    if (stored == null) throw new CommandError("Not found");
    boolean deleted = filter(stored).delete(args.slice(2));
    if (deleted) {
      CuckooCompaction.afterDelete(tx, stored);
      stored.save(args);
    }
    return new RespReply.Bool(deleted);
  }

  private RespReply compact(Tx tx, Args args) {
    StoredFilter<CuckooShape> stored = find(tx, args);
    if (stored == null) throw new CommandError("Cuckoo filter was not found");
    CuckooCompaction.run(tx, stored, true);
    stored.save(args);
    return RespReply.OK;
  }

  private RespReply info(Tx tx, Args args) {
    CuckooShape shape = existing(tx, args).shape();
    long size = FILTER_OVERHEAD_BYTES + (long) LAYER_OVERHEAD_BYTES * shape.layers() + shape.sizeBytes();
    return RespReply.map(List.of(
        simple("Size"), integer(size),
        simple("Number of buckets"), integer(shape.buckets(0)),
        simple("Number of filters"), integer(shape.layers()),
        simple("Number of items inserted"), integer(shape.items()),
        simple("Number of items deleted"), integer(shape.deletes()),
        simple("Bucket size"), integer(shape.bucketSize()),
        simple("Expansion rate"), integer(shape.expansion()),
        simple("Max iterations"), integer(shape.iterations())));
  }

  private RespReply debug(Tx tx, Args args) {
    CuckooShape shape = existing(tx, args).shape();
    return RespReply.bulk("bktsize:%s buckets:%s items:%s deletes:%s filters:%s max_iterations:%s expansion:%s"
        .formatted(shape.bucketSize(), shape.buckets(0), Long.toUnsignedString(shape.items()), shape.deletes(),
            shape.layers(), shape.iterations(), shape.expansion()));
  }

  private RespReply scanDump(Tx tx, Args args) {
    long iterator = Parse.atLeastZero(args, 2, BAD_POSITION);
    StoredFilter<CuckooShape> filter = existing(tx, args);
    if (filter.shape().items() == 0) return RespReply.array(integer(0), RespReply.NIL);
    return chunk(filter, iterator, RespReply.NIL);
  }

  private RespReply loadChunk(Tx tx, Args args) {
    long iterator = args.integer(2, BAD_POSITION);
    int length = args.length(3);
    if (iterator == 0) throw BAD_POSITION;
    if (iterator == AFTER_HEADER) {
      String invalid = length == CuckooType.DUMP_HEADER_BYTES ? "Couldn't create filter!" : "Invalid header";
      return create(tx, args, () -> header(args, new CommandError(invalid)));
    }
    StoredFilter<CuckooShape> filter = existing(tx, args);
    long offset = iterator - AFTER_HEADER - length;
    if (length == 0 || length > filter.shape().restOfLayer(offset)) throw new CommandError("Couldn't load chunk!");
    return load(filter, offset, args);
  }
}
