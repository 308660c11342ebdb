package io.vertikv.txn.region.replica;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.apply.LoadedRegion;
import io.vertikv.txn.region.execute.RegionExecutor;
import java.util.function.Consumer;

/**
 * What a snapshot does to a region's replica while it takes the place of its state. When the region has split since, the keys
 * that it has given up go with the old state: no other replica of this store can have them yet, since none may overlap the
 * range that this one had. A crash in between leaves them, in nobody's way, until a replica is made there. When the region has taken over
 * others since, their replicas go ({@link ReplicaAbsorber}).
 */
public final class ReplicaRestore implements GroupSnapshots.Replica {
  private final Engine engine;
  private final RegionHost host;
  private final long region;
  private final ReplicaAbsorber absorber;
  private KeyRange before;
  /** The range of the snapshot for which room was made, until the observers are told of its end; null: there is none. */
  private volatile KeyRange arriving;
  /** Removes or reopens the replicas that were closed for the snapshot; null: it covers none. */
  private Runnable releaseRoom;

  public ReplicaRestore(Engine engine, RegionHost host, ReplicaAbsorber absorber, long region) {
    this.absorber = absorber;
    this.engine = engine;
    this.host = host;
    this.region = region;
  }

  @Override
  public void makeRoom(RegionRecord wanted, Consumer<Boolean> made) {
    if (executor().region().range().contains(wanted.range())) {
      arriving = wanted.range();
      made.accept(true);
      return;
    }
    absorber.makeRoom(host.region(region), wanted, release -> {
      releaseRoom = release;
      if (release != null) arriving = wanted.range();
      made.accept(release != null);
    });
  }

  @Override
  public void suspend(Runnable quiet) {
    before = executor().region().range();
    Loop loop = host.region(region).loop();
    executor().suspend(() -> {
      if (arriving != null) host.observers().beforeSnapshot(arriving, loop, quiet);
      else quiet.run();
    });
  }

  @Override
  public Runnable reread() {
    RegionRecord record = RegionRecord.read(engine, region).orElseThrow();
    if (releaseRoom != null) ReplicaAbsorber.removeCovered(engine, record);
    KeyRange now = record.range();
    // A region keeps its start, so it has given up keys only at its end.
    KeyRange right = new KeyRange(now.end(), before.end());
    if (!now.unbounded() && !right.isEmpty()) ReplicaData.eraseKeys(engine, right);
    endAnnouncement(true);
    LoadedRegion memory = executor().applied().reread();
    return () -> {
      executor().applied().replaced(memory);
      releaseRoom();
    };
  }

  @Override
  public void resume() {
    endAnnouncement(false);
    executor().applied().resume();
    releaseRoom();
  }

  private void endAnnouncement(boolean replaced) {
    if (arriving != null) host.observers().afterSnapshot(arriving, replaced);
    arriving = null;
  }

  private void releaseRoom() {
    if (releaseRoom != null) releaseRoom.run();
    releaseRoom = null;
  }

  private RegionExecutor executor() { return host.region(region).executor(); }
}
