package io.vertikv.server.admin;

/** Where the admin server, which starts first, finds whom to ask, who are there when the store is. Any thread. */
public final class AdminBackend {
  private volatile ClusterAdmin admin;
  private volatile PlacementPages placement;

  public void open(ClusterAdmin admin) { this.admin = admin; }

  public void open(PlacementPages placement) { this.placement = placement; }

  /** Null: not yet. */
  PlacementPages placement() { return placement; }

  /** Null: not yet. */
  ClusterAdmin admin() { return admin; }
}
