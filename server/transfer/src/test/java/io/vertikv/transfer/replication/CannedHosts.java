package io.vertikv.transfer.replication;

import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.transfer.copy.BareFrontEnds;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.standby.FullSyncMark;
import io.vertikv.transfer.standby.StandbyNode;
import java.nio.file.Path;
import java.util.Set;

/** Nodes for followers and feeds under test. */
final class CannedHosts {
  private CannedHosts() {}

  /** The cluster of that host is too old for the mark of a full copy. */
  static ReplicationService.Host of(RespLink.Opener sessions, long store, Path scratch) {
    FrontLoop loop = BareFrontEnds.idle(_ -> false, RedisReplication.NONE);
    return new ReplicationService.Host(sessions, () -> 1, () -> 0, scratch, store, Set.of(),
        new FullSyncMark(new StandbyNode(store, sessions, () -> loop, scratch, null, () -> 1)));
  }
}
