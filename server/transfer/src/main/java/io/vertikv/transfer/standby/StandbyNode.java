package io.vertikv.transfer.standby;

import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.txn.SharedSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * What the standby's threads need of their node. Any thread, once the front end has started.
 *
 * @param cluster opens sessions that may do everything but write to a standby
 * @param scratch a folder for files that last no longer than the process
 * @param tls     for connections to the other cluster
 * @param regions of this cluster, as far as the node knows them
 */
public record StandbyNode(long store, RespLink.Opener cluster, Supplier<FrontLoop> loop, Path scratch,
    ClusterLink.Attempt<SSLContext> tls, IntSupplier regions) {
  /** Outlasts an election. A longer failure is shown to the operator. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  CopyRuntime runtime() { return cluster.runtime(); }

  FrontEnd frontEnd() { return loop.get().frontEnd(); }

  /** The cluster's time, since 1970. */
  long wallMillis() { return loop.get().loop().wallMillis(); }

  ClusterLink link() { return new ClusterLink(cluster, PATIENCE); }

  RespLink.Opener writingAs(long writer) { return cluster.beginningWith(_ -> true, "STANDBY", "WRITER", writer); }

  /** Reads the role, and tells the node's coordinators of it. Blocks. */
  ClusterRole role(ClusterLink own) throws IOException {
    SharedSettings settings = CopyState.settings(own);
    frontEnd().databases().learn(settings);
    return ClusterRole.of(settings);
  }

  /** The newest that this node has heard of. */
  ClusterRole knownRole() {
    return ClusterRole.of(frontEnd().databases().settings());
  }
}
