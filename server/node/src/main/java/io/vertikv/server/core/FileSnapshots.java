package io.vertikv.server.core;

import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.SnapshotPort;
import io.vertikv.store.snapshot.RegionSource;
import java.util.function.Consumer;

/** Transfers snapshots as files. */
public final class FileSnapshots implements SnapshotTransfer {

  private final GroupSnapshots snapshots;

  public FileSnapshots(GroupSnapshots snapshots) { this.snapshots = snapshots; }

  @Override
  public SnapshotPort port(RegionSource source, GroupSnapshots.Replica replica) {
    return snapshots.port(source, replica);
  }

  @Override
  public long groupOf(byte[] payload) { return snapshots.groupOf(payload); }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    snapshots.asked(fromStore, payload, answer);
  }

  @Override
  public void forget(long group) { snapshots.forget(group); }

  @Override
  public long cutLimit(long group) { return snapshots.cutLimit(group); }

  @Override
  public int underWay() { return snapshots.underWay(); }

  @Override
  public void tick() { snapshots.tick(); }

  @Override
  public void stop() { snapshots.stop(); }
}
