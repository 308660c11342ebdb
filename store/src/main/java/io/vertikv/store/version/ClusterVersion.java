package io.vertikv.store.version;

/**
 * What all nodes of the cluster understand, as this node knows it: it may be behind, and is never ahead. It only rises, and is on this
 * node's disk before anybody here can see it, so it is the same or higher after a restart. Any thread.
 *
 * <pre>
 *   if (cluster.supports(Feature.X)) write the new kind
 *   else                             write the old one, or say that the cluster is being upgraded
 * </pre>
 *
 * This program always works at {@link Feature#FLOOR} or above, also on the data of a cluster that has not got so far. In such a cluster it
 * must not meet release 1.0.0, which accepts older programs and would pass on to them what they cannot read.
 */
public final class ClusterVersion {
  /** What to do about a cluster below the floor. */
  public static final String ADVICE = "upgrade all nodes to " + Release.FLOOR.number()
      + " first, without cluster-version-max, or stop all nodes once and start them with the new release";
  /** A program that supports this version works at the floor too. Release 1.0.0 does not support it. */
  public static final int ABOVE_FLOOR = Feature.FLOOR + 1;

  private final NodeVersion node;
  private volatile int known;
  private volatile boolean peerBelowFloor;

  /**
   * @param node this program
   * @param known what was known when this node ran last
   */
  public ClusterVersion(NodeVersion node, int known) {
    if (known < Feature.OLDEST || Math.max(known, Feature.FLOOR) > node.newest())
      throw new IllegalArgumentException("cluster version " + known + " for " + node);
    this.node = node;
    this.known = known;
  }

  /** Of a new store. */
  public static ClusterVersion atFloor(NodeVersion node) {
    return new ClusterVersion(node, Feature.FLOOR);
  }

  /** Of a cluster in which this program runs everywhere. */
  public static ClusterVersion newest() {
    return new ClusterVersion(new NodeVersion("", Feature.NEWEST), Feature.NEWEST);
  }

  /** True when every node of the cluster understands it, and no older program can come back. */
  public boolean supports(Feature feature) {
    return known >= feature.since();
  }

  /** The version at which this node works. */
  public int number() { return Math.max(known, Feature.FLOOR); }

  /** The version on this node's disk. It is below the floor until placement has raised a cluster that an earlier release wrote. */
  public int known() {
    return known;
  }

  /** Another store's data is not ready for the floor, so this store has joined a cluster that has not reached it. */
  public void notePeerBelowFloor() {
    peerBelowFloor = true;
  }

  /** This program. */
  public NodeVersion node() {
    return node;
  }

  /** Call it when that is on disk, always from one thread. A lower number changes nothing. */
  public void raise(int to) {
    if (to > node.newest()) throw new IllegalArgumentException("cluster version " + to + " for " + node);
    if (to > known) known = to;
  }

  /** Why that node may not take part, or null. */
  public String objection(long store, NodeVersion other) {
    int least = known < Feature.FLOOR || peerBelowFloor ? Math.max(known, ABOVE_FLOOR) : known;
    if (other.newest() >= least) return null;
    String runs = "store " + store + " runs " + other;
    if (other.newest() < Feature.FLOOR) return runs + ": " + ADVICE;
    if (known > Feature.FLOOR) return runs + ", the cluster has version " + known + ": start it with a newer program";
    return runs + ", and the cluster has not reached that version: " + ADVICE
        + (peerBelowFloor ? "; then restart this node" : "");
  }
}
