package io.vertikv.server.admin;

import io.vertikv.resp.acl.Access;

/** Where the admin server, which starts first, finds whom to ask, who are there when the store is. Any thread. */
public final class AdminBackend {
  private volatile ClusterAdmin admin;
  private volatile PlacementPages placement;
  private volatile FollowPage follow;
  private volatile Access access;
  private volatile boolean closed;

  public void open(ClusterAdmin admin) { this.admin = admin; }

  public void open(PlacementPages placement) { this.placement = placement; }

  /** Null: not yet. */
  PlacementPages placement() { return placement; }

  /** Null: not yet. */
  ClusterAdmin admin() { return admin; }

  public void open(FollowPage follow) { this.follow = follow; }

  /** Null: not yet. */
  FollowPage follow() { return follow; }

  /** Nobody is let in until it is known who may be. */
  public void close() { closed = true; }

  public void open(Access access) { this.access = access; }

  /** @see Access#administer */
  Access.Verdict admit(byte[] name, byte[] password, boolean changes, String client) {
    if (access != null) return access.administer(name, password, changes, client, System.currentTimeMillis());
    return closed ? Access.Verdict.NOT_YET : Access.Verdict.ALLOWED;
  }
}
