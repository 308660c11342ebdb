package io.vertikv.store.group.catchup;

/**
 * What a store lacks.
 *
 * @param regions       in which it is behind
 * @param snapshots     the regions among them that need a snapshot
 * @param logBytes      of the entries that it has yet to receive or to apply
 * @param snapshotBytes the estimated size of those snapshots
 */
public record StoreLag(long regions, long snapshots, long logBytes, long snapshotBytes) {
  public static final StoreLag NONE = new StoreLag(0, 0, 0, 0);

  public StoreLag plus(StoreLag more) {
    return new StoreLag(regions + more.regions, snapshots + more.snapshots, logBytes + more.logBytes,
        snapshotBytes + more.snapshotBytes);
  }

  public StoreLag minus(StoreLag less) {
    return plus(new StoreLag(-less.regions, -less.snapshots, -less.logBytes, -less.snapshotBytes));
  }

  public long bytes() { return logBytes + snapshotBytes; }
}
