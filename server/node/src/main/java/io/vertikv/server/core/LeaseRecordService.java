package io.vertikv.server.core;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.lease.KnownLeases;
import io.vertikv.txn.retention.LeaseClient;
import io.vertikv.txn.retention.LeaseLeader;
import io.vertikv.txn.retention.LeasePushes;
import java.util.concurrent.TimeUnit;

/** Connects the cluster's record of retention leases to a node that has placement. On the home loop. */
final class LeaseRecordService {
  /** For a node without a front end, which sends no commands. */
  private static final long DEFAULT_PATIENCE_MILLIS = 10_000;

  private final LeaseLeader leader;
  private final LeaseClient client;

  /** Before the groups start. */
  LeaseRecordService(SharedStore store, RegionLoops loops, PlacementPeer peer, StorePlacement placement) {
    NodePorts ports = store.ports();
    Loop home = ports.links().home();
    Loop background = ports.links().background(home);
    KnownLeases known = store.host().holds().leases();
    known.expectRecordWhen(() -> placement.isReadyFor(Feature.LEASE_RECORD));
    peer.oracle().leases().announceTo(known::hear);
    LeasePushes pushes = new LeasePushes(new LeasePushes.Environment(background, ports.links().transport(background),
        ports.member()::otherStores, loops::afterTimestamps), known);
    store.handle(RequestKind.LEASES, pushes);
    leader = new LeaseLeader(home, peer.oracle(), pushes::spread);
    placement.keepLeasesWith(leader);
    long patienceMillis = ports.config().frontEnd()
        .map(front -> TimeUnit.NANOSECONDS.toMillis(front.route().answerWaitNanos())).orElse(DEFAULT_PATIENCE_MILLIS);
    client = new LeaseClient(new LeaseClient.Environment(home, ports.version(), placement.client(), patienceMillis),
        known,
        pushes);
  }

  LeaseClient client() { return client; }

  void everySecond() {
    leader.everySecond();
    client.everySecond();
  }
}
