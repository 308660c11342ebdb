package io.vertikv.server.admin;

import io.vertikv.resp.acl.Access;

/** Where the admin server, which starts first, finds whom to ask, who are there when the store is. Any thread. */
public final class AdminBackend {
  /** Decides who is served; see {@link Access#administer}. */
  @FunctionalInterface
  public interface Guard {
    Access.Verdict admit(byte[] name, byte[] password, boolean changes, String client, boolean isLocal, long nowMillis);
  }

  private volatile ClusterAdmin admin;
  private volatile PlacementPages placement;
  private volatile FollowPage follow;
  private volatile Guard guard = (_, _, _, _, _, _) -> Access.Verdict.NOT_YET;

  public void open(ClusterAdmin admin) { this.admin = admin; }

  public void open(PlacementPages placement) { this.placement = placement; }

  /** Null: not yet. */
  PlacementPages placement() { return placement; }

  /** Null: not yet. */
  ClusterAdmin admin() { return admin; }

  public void open(FollowPage follow) { this.follow = follow; }

  /** Null: not yet. */
  FollowPage follow() { return follow; }

  /** Until then only health checks and metrics are served. */
  public void guardWith(Guard guard) { this.guard = guard; }

  Guard guard() { return guard; }
}
