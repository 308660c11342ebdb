package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.command.generic.KeyspaceCommands;
import io.vertikv.redis.reply.JoinedItems;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Keyspace;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.fanout.StoreCounters;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** What becomes of the regions' shares of one command on the whole key space, or on a slot that is cut. */
abstract class Shares {
  /** Before all keys that anybody stores. */
  private static final KeyRange STORED = new KeyRange(new byte[]{0}, new byte[0]);
  /** Of visits whose answers are short. */
  private static final int WINDOW_MAX = 32;

  /** In the order in which their regions are asked. */
  final List<KeyRange> ranges;
  /** What the next region is asked. */
  Args args;

  Shares(Args args, KeyRange... ranges) {
    this.args = args;
    this.ranges = List.of(ranges);
  }

  /** True when the command can be done by regions on their own. */
  static boolean serves(BoundCommand route) {
    return route.scope == Scope.SLOT || route.scope == Scope.KEYSPACE && !route.is(Trait.CHANGES_SETTINGS);
  }

  static boolean isFlush(BoundCommand route) { return route.name.equals("flushall") || route.name.equals("flushdb"); }

  /** Whether a share that is taken twice would show in the reply. */
  static boolean addsUp(BoundCommand route) {
    return route.scope == Scope.SLOT || route.name.equals("dbsize") || route.name.equals("keys");
  }

  /** @param args their database is the stored one, by these settings */
  static Shares of(BoundCommand route, Args args, SharedSettings settings, FrontLoop frontLoop) {
    int db = args.db();
    return switch (route.name) {
      case "cluster|countkeysinslot" -> new Sum(args, Keyspace.slot(db, args.text(2)));
      case "cluster|getkeysinslot" -> new Some(args, Keyspace.slot(db, args.text(2)));
      case "dbsize" -> new Size(args, frontLoop.frontEnd().storeCounters(frontLoop.loop()), settings);
      case "flushall", "flushdb" -> new All(args, frontLoop.frontEnd().supports(Feature.PARALLEL_FLUSH));
      case "keys" -> new Names(args);
      case "randomkey" -> Any.of(args, frontLoop.regions());
      case "scan" -> new ScanPage(args, KeyspaceCommands.Scan.of(args), db);
      default -> throw new IllegalArgumentException(route.name + " is not done by regions on their own");
    };
  }

  /**
   * @param end of the region that it comes from; empty: nothing is behind it
   * @return false: the reply is complete
   */
  abstract boolean take(RespReply share, byte[] end);

  /** After the last share. */
  abstract RespReply reply();

  /** See {@link FanOut.Task#window}. */
  int window(int taken) { return FanOut.growingWindow(taken, WINDOW_MAX); }

  /** See {@link FanOut.Task#batchWindow}. Asked only after the first share. */
  int batchWindow(int taken) {
    return FanOut.BATCH_MAX;
  }

  /** What the region of a key is asked before the shares of the regions before it are taken. */
  Args argsAhead(byte[] from) {
    return args;
  }

  /** False: the share answers {@link #argsAhead} differently than it would {@link #args}, and is asked for again. */
  boolean acceptsAhead(RespReply share) {
    return true;
  }

  /** True: each share after the first is a {@link ShareRun.FlushedPart}. */
  boolean flushesParts() {
    return false;
  }

  /** See {@link FanOut.Task#askStores}. */
  void askStores(KeyRange rest, Consumer<List<KeyRange>> gaps) {
    gaps.accept(List.of(rest));
  }

  /** After a split below cluster version 24 a share may be negative, and only the sum is true. */
  private static class Sum extends Shares {
    long sum;

    Sum(Args args, KeyRange range) { super(args, range); }

    @Override
    boolean take(RespReply share, byte[] end) {
      sum += ((RespReply.Int) share).value();
      return true;
    }

    @Override
    RespReply reply() { return RespReply.integer(Math.max(0, sum)); }
  }

  /** The first region has confirmed the settings, and that they allow the command. So stores count the regions that have the same. */
  private static final class Size extends Sum {
    private final StoreCounters stores;
    private final SharedSettings settings;

    Size(Args args, StoreCounters stores, SharedSettings settings) {
      super(args, STORED);
      this.stores = stores;
      this.settings = settings;
    }

    @Override
    void askStores(KeyRange rest, Consumer<List<KeyRange>> gaps) {
      stores.sum(rest, settings.number(), sums -> {
        sum += sums.counter(KeyEntry.keysCounter(args.db()));
        gaps.accept(sums.gaps());
      });
    }
  }

  /** Each region is asked for as many names as are still missing. */
  private static final class Some extends Shares {
    private final List<RespReply> names = new ArrayList<>();

    Some(Args args, KeyRange slot) { super(args, slot); }

    @Override
    boolean take(RespReply share, byte[] end) {
      List<RespReply> found = ((RespReply.Array) share).items();
      names.addAll(found);
      long missing = args.integer(3) - found.size();
      byte[] most = Long.toString(missing).getBytes(StandardCharsets.US_ASCII);
      args = Args.of(args.db(), args.bytes(0), args.bytes(1), args.bytes(2), most);
      return missing > 0;
    }

    @Override
    RespReply reply() { return RespReply.array(names); }

    @Override
    int window(int taken) { return 1; }

    @Override
    int batchWindow(int taken) { return 0; }
  }

  private static final class All extends Shares {
    private final boolean parallel;

    All(Args args, boolean parallel) {
      super(args, STORED);
      this.parallel = parallel;
    }

    @Override
    int window(int taken) { return parallel ? super.window(taken) : 1; }

    @Override
    int batchWindow(int taken) { return parallel ? super.batchWindow(taken) : 0; }

    @Override
    boolean flushesParts() { return parallel; }

    @Override
    boolean take(RespReply share, byte[] end) { return true; }

    @Override
    RespReply reply() { return RespReply.OK; }
  }

  private static final class Names extends Shares {
    private final JoinedItems names = new JoinedItems();

    Names(Args args) { super(args, RedisKeys.database(args.db())); }

    @Override
    boolean take(RespReply share, byte[] end) {
      names.join(((RespReply.Array) share).items());
      return true;
    }

    @Override
    RespReply reply() { return RespReply.array(names); }
  }

  /** The first region that has a living key names one; which region is asked first is drawn. */
  private static final class Any extends Shares {
    private RespReply name;

    private Any(Args args, KeyRange... ranges) { super(args, ranges); }

    static Any of(Args args, RegionFacts regions) {
      KeyRange database = RedisKeys.database(args.db());
      byte[] first = regions.startOfAny(database);
      return Arrays.equals(first, database.start())
          ? new Any(args, database)
          : new Any(args, new KeyRange(first, database.end()), new KeyRange(database.start(), first));
    }

    @Override
    boolean take(RespReply share, byte[] end) {
      name = share;
      return share instanceof RespReply.Nil;
    }

    @Override
    RespReply reply() { return name; }

    /** The first name ends the walk, so at most half of the reads are wasted. */
    @Override
    int batchWindow(int taken) { return taken; }
  }
}
