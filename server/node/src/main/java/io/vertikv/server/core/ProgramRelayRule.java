package io.vertikv.server.core;

import io.vertikv.store.rpc.relay.RelayServer;
import io.vertikv.store.version.NodeVersion;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * A link may be down because one store refuses the other's program. A relay that has not learned of the cluster's version accepts both, and
 * would let them exchange what the older one cannot read.
 *
 * @param programs    see {@link StoreLinks#versionOf}
 * @param isInCluster whether the relay knows that the cluster's version has not risen above that of a program
 */
record ProgramRelayRule(LongFunction<Optional<NodeVersion>> programs, Predicate<NodeVersion> isInCluster)
    implements
      RelayServer.Rule {

  @Override
  public boolean allows(long origin, long target) {
    NodeVersion one = programs.apply(origin).orElse(null);
    NodeVersion other = programs.apply(target).orElse(null);
    if (one == null || other == null) return false;
    return one.newest() == other.newest() || isInCluster.test(one) && isInCluster.test(other);
  }
}
