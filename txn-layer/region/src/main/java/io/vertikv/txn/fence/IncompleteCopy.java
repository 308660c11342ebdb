package io.vertikv.txn.fence;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.SharedSettings;

/**
 * Why a cluster has only a part of its data, so that clients get LOADING. The cluster's role says so in its first field, which
 * a region can check for every command without parsing the role. The role is in the {@link WriteFence}, so it changes in all
 * regions before the first key is erased.
 */
public enum IncompleteCopy {
  /** A standby replaces all its data by a snapshot of its primary. */
  OF_PRIMARY("{\"phase\":\"COPYING\"",
      "this standby has no complete copy of its primary; see vertikv ctl standby status"),
  /** REPLICAOF replaces the Redis keys and the functions. The other key spaces stay whole. */
  OF_MASTER("{\"fullSync\":true",
      "the full copy of a master is incomplete; see vertikv ctl follow, or give it up with REPLICAOF NO ONE FORCE"),
  /** A restore of the whole cluster is running, or has failed. */
  OF_BACKUP(RestoreMark.START, "a restore into this cluster has not finished. Wait for it, repeat it with --replace, "
      + "or accept the data as it is with vertikv backup accept-restore");

  private static final IncompleteCopy[] ALL = values();

  private final Bytes roleStart;
  private final String cause;

  IncompleteCopy(String roleStart, String cause) {
    this.roleStart = Bytes.utf8(roleStart);
    this.cause = cause;
  }

  /** Null: no copy is incomplete. */
  public static IncompleteCopy of(SharedSettings settings) {
    for (IncompleteCopy copy : ALL) if (WriteFence.recordStartsWith(settings, copy.roleStart)) return copy;
    return null;
  }

  /** True for {@link #OF_BACKUP}. */
  public static boolean isRestoring(SharedSettings settings) {
    return WriteFence.recordStartsWith(settings, OF_BACKUP.roleStart);
  }

  /** True if the raw keys, SQL's tables and the keys of TiKV's transactions are incomplete too. */
  public boolean affectsAllKeySpaces() {
    return this != OF_MASTER;
  }

  /** For an operator. */
  public String cause() { return cause; }
}
