package io.vertikv.server.core;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.tikv.resolved.SurveyedLeader;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.List;

/** Shows a replica to the surveys for TiKV's resolved timestamp. Used only on the replica's loop. */
record HostedLeader(RegionHost.Hosted hosted) implements SurveyedLeader {
  static List<SurveyedLeader> servingOn(StoreLoop loop) {
    return loop.regions().stream().filter(each -> each.executor().serving()).<SurveyedLeader>map(HostedLeader::new)
        .toList();
  }

  @Override
  public long region() { return hosted.id(); }

  @Override
  public KeyRange range() { return hosted.executor().region().range(); }

  @Override
  public boolean serves() { return hosted.executor().serving(); }

  @Override
  public void noteIssued(long ts) { hosted.executor().runner().noteIssued(ts); }

  @Override
  public long settledIndex() {
    return hosted.executor().runner().isSettledUnderLease() ? hosted.group().commitIndex() : UNSETTLED;
  }

  @Override
  public void run(RegionOperation operation) {
    hosted.executor().submit(operation);
    hosted.executor().flush();
  }
}
