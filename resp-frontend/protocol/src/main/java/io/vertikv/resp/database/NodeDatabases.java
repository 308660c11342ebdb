package io.vertikv.resp.database;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.DatabaseMap;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Which stored database stands behind each number, as this node knows it. The map is among the settings that all regions share.
 * Until they have agreed on any, it is a record of one region, of which this node keeps a copy. Any thread.
 */
public final class NodeDatabases {
  private static final CommandError NOT_AN_INT = new CommandError(
      "ERR value is out of range, value must between -2147483648 and 2147483647");

  /** What the copy is worth to an operation that runs on this node. */
  private enum Trust {
    /** It is what the record says: this node leads the record's region, or is alone. */
    KNOWN,
    /** This node leads, and the next operation on the region's loop corrects the copy. */
    DOUBTED,
    /** Another node leads and may swap databases at any time, so each operation reads the record. */
    ELSEWHERE
  }

  /** Replaced as a whole, so that a change on one loop cannot undo a later one on another. @param loop null: never led here */
  private record State(Trust trust, Loop loop) {}

  private record Settled(SharedSettings settings, Databases databases) {}

  private final Databases copy;
  private final Databases stored;
  private final Supplier<RouteCache> routes;
  private final AtomicReference<State> state = new AtomicReference<>(new State(Trust.KNOWN, null));
  /** The last one made: concurrent operations nearly always have the same settings. */
  private volatile Settled settled;

  /** @param copy of the record */
  public NodeDatabases(Databases copy, Supplier<RouteCache> routes) {
    this.copy = copy;
    this.routes = routes;
    stored = new Databases(copy.count());
  }

  public int count() { return copy.count(); }

  /** The number that a SELECT names. @throws CommandError there is no such database */
  public int numberIn(Args select) {
    long number = select.integer(1);
    if (number != (int) number) throw NOT_AN_INT;
    if (number < 0 || number >= count()) throw CommandError.NO_DATABASE;
    return (int) number;
  }

  /** The number that this SELECT will choose, or the one before if it will fail. */
  public int selectedBy(Args select, int before) {
    for (int number = 0; number < count(); number++) if (select.is(1, Integer.toString(number))) return number;
    return before;
  }

  /** The latest map that this node has heard of. It routes an operation; a running one asks {@link #at}. */
  public Databases latest() {
    return of(settings());
  }

  /** For an operation that names databases as they are stored. */
  public Databases asStored() { return stored; }

  /** The latest that this node has heard of. */
  public SharedSettings settings() { return routes.get().settings(); }

  /** Takes note of the settings that a region has. */
  public void learn(SharedSettings current) {
    routes.get().learn(current);
  }

  public Databases of(SharedSettings settings) {
    if (settings.number() == 0) return copy;
    Settled last = settled;
    if (last == null || !last.settings.equals(settings)) {
      last = new Settled(settings, DatabaseMap.of(settings, count()));
      settled = last;
    }
    return last.databases;
  }

  /** The map for a running operation, as its region has it. */
  public Databases at(Tx tx) {
    SharedSettings settings = tx.region().settings();
    return settings.number() == 0 ? ofRecord(tx) : of(settings);
  }

  private Databases ofRecord(Tx tx) {
    State seen = state.get();
    if (seen.trust == Trust.KNOWN || !DatabaseMap.isIn(tx.region().range())) return copy;
    if (seen.trust == Trust.DOUBTED && seen.loop.inLoop()) {
      // Only this region's operations write the record, and no other one runs on its loop now.
      DatabaseMap.load(tx, copy);
      state.compareAndSet(seen, new State(Trust.KNOWN, seen.loop));
      return copy;
    }
    Databases read = new Databases(count());
    DatabaseMap.load(tx, read);
    return read;
  }

  /** For an operation that runs alone at the leader and may swap databases: the map as the data has it. */
  public Databases reloadedAt(Tx tx) {
    if (tx.region().settings().number() != 0) return of(tx.region().settings());
    if (DatabaseMap.isIn(tx.region().range())) DatabaseMap.load(tx, copy);
    return copy;
  }

  /**
   * This node is about to lead the record's region. Call it on that region's loop before the first operation, which then reads
   * the record: other nodes may have swapped databases.
   */
  public void regionLed(Loop loop) { state.set(new State(Trust.DOUBTED, loop)); }

  /** This node does not lead the record's region. Until this or {@link #regionLed} is called, the copy is trusted. */
  public void regionFollowed() {
    state.set(new State(Trust.ELSEWHERE, null));
  }

  /** A swap that came from another node may still fail, and this node would not be told. */
  public void doubt() {
    state.updateAndGet(now -> now.loop == null ? now : new State(Trust.DOUBTED, now.loop));
  }
}
