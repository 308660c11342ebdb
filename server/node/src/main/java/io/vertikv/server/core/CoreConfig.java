package io.vertikv.server.core;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.raft.RaftConfig;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.server.config.CleaningConfig;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.check.CheckConfig;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.split.KeyUnits;
import java.util.Optional;
import java.util.function.LongBinaryOperator;

/**
 * The settings of a {@link NodeCore}.
 *
 * @param build the program's version, recorded with a quarantined replica
 * @param foundingPeer the id of a store's peer in a group that exists from the start, by group and store
 * @param units the keys that a split must keep together
 * @param registration what the store tells placement about itself
 * @param name the store's name; empty: it has none
 * @param diskStallSecondsMax a longer stall of the log stops the node; 0: none does
 * @param catchUpBytesPerSecond by how much a store that is behind gains on the others' logs; 0: no limit
 * @param frontEnd empty only in simulations whose clients call the regions directly
 */
public record CoreConfig(String build, int tickMillis, RaftConfig raft, GroupLimits limits, RegionConfig region,
    LongBinaryOperator foundingPeer, KeyUnits units, ChangeFormat changeFormat, ClusterCommand.PutStore registration,
    String name, long diskStallSecondsMax, long catchUpBytesPerSecond,
    Optional<Front> frontEnd, CheckConfig check) {

  /** The settings of the front end and its routers. */
  public record Front(RespConfig resp, RouteConfig route, CleaningConfig cleaning, long freeBytesMin) {}
}
