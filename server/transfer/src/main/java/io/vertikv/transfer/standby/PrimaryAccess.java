package io.vertikv.transfer.standby;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;

/** Shows the cluster's role to work outside of this package, and connects it to the primary. Any thread, once the front end has started. */
public final class PrimaryAccess {
  /**
   * A primary that has yielded neither is the primary nor follows, until the switchover is decided.
   *
   * @param owner      the store whose node follows the primary, or did so last
   * @param switchover the id of the switchover from which the role stems; 0: it stems from a first copy or a promotion
   */
  public record RoleView(boolean isPrimary, boolean follows, long owner, long switchover) {
    public boolean switched() { return switchover != 0; }
  }

  private final StandbyNode node;

  PrimaryAccess(StandbyNode node) { this.node = node; }

  /** The newest role that this node has heard of. A node that has just started may take a standby for a primary. Does not block. */
  public RoleView known() {
    return view(node.knownRole());
  }

  /** The stored role. Blocks. */
  public RoleView read() throws IOException {
    try (ClusterLink own = node.link()) {
      return view(node.role(own));
    }
  }

  /** With the standby's login. After a switchover it leads to the former primary. */
  public RespLink.Opener peer() {
    return PeerCluster.of(node, node::knownRole);
  }

  private static RoleView view(ClusterRole role) {
    boolean isPrimary = role.phase() == ClusterRole.Phase.PRIMARY;
    return new RoleView(isPrimary, !isPrimary && role.phase() != ClusterRole.Phase.YIELDED, role.owner(),
        role.switchover());
  }
}
