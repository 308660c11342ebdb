package io.vertikv.server.core;

import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.RegionTimings;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Everything that a {@link NodeCore} gets from outside.
 *
 * @param version must be checked before anything is written or sent that older programs do not know
 * @param secureRandom gives a generator for ids that must not repeat
 * @param fastRandom gives a generator for one Raft group; called from any thread
 * @param fatal stops the node
 * @param timings of the regions of each loop
 * @param background is fed by the core; the rates of snapshots and jobs should follow it
 */
public record NodePorts(StoreMembership member, ClusterVersion version, StoreStorage storage, StoreLinks links,
    SnapshotTransfer.Factory snapshots, Supplier<RandomGenerator> secureRandom, Supplier<RandomGenerator> fastRandom,
    Consumer<RuntimeException> fatal, Function<Loop, RegionTimings> timings, BackgroundShare background,
    CoreConfig config,
    CoreProbe probe) {

  long store() { return member.store(); }

  NodePorts with(StoreLinks others) {
    return new NodePorts(member, version, storage, others, snapshots, secureRandom, fastRandom, fatal, timings,
        background,
        config, probe);
  }
}
