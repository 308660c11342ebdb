package io.vertikv.txn.route;

import io.vertikv.store.loop.Loop;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Who leads a region, as far as this store's replica knows. The replica's loop and the home loop write, all loops read. */
public final class RegionLeader {
  private record Listener(Loop loop, Runnable changed) {}

  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private volatile long leaderStore;
  private volatile long relayedStore;
  private volatile boolean refusesHandovers;
  private volatile boolean removed;

  /** On the replica's loop, as often as wanted: with every change of roles, or with every tick. */
  public void is(long store) {
    if (store == leaderStore) return;
    leaderStore = store;
    changed();
  }

  /** A store that is reached through a relay says that it leads; 0: none does. The replica's own knowledge comes first. */
  public void relayed(long store) {
    if (store == relayedStore) return;
    relayedStore = store;
    changed();
  }

  /** On the replica's loop, as often as wanted. */
  public void refusesHandovers(boolean refuses) {
    if (refuses != refusesHandovers) refusesHandovers = refuses;
  }

  /** Whether the replica would refuse the prewrites of handed-over operations. After a split or a merge, so would all replicas. Any thread. */
  public boolean refusesHandovers() {
    return refusesHandovers;
  }

  /** The store has removed the replica, so the listeners should drop their references to it. On the replica's loop. */
  public void removed() {
    removed = true;
    changed();
  }

  boolean isRemoved() { return removed; }

  private void changed() {
    for (Listener each : listeners) each.loop().execute(each.changed());
  }

  /** Where the leader lives, at this moment; 0 when that is not known. Any thread. */
  public long leaderStore() {
    long known = leaderStore;
    return known == 0 ? relayedStore : known;
  }

  /** Whether the leader is reached only through a relay, so that the replica gets no entries. Any thread. */
  public boolean isRelayed() {
    long relayed = relayedStore;
    return relayed != 0 && relayed == leaderStore();
  }

  /** Tells the listener of every change from now on, on its loop, until what comes back is run. */
  public Runnable listen(Loop loop, Runnable changed) {
    Listener listener = new Listener(loop, changed);
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }
}
