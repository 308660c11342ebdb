package io.vertikv.placement.report;

/** A region's heartbeat, from its leader: when the region or its leader has changed, and while the region has load. */
public record RegionReport(RegionDescriptor region, Leadership leader, RegionSize size, RegionFlow flow,
    PeerHealth health) {
  public RegionReport {
    int position = region.peers().positionOf(leader.peer());
    if (position < 0 || !region.peers().at(position).role().votes()) {
      throw new IllegalArgumentException("region " + region.id() + ": peer " + leader.peer() + " cannot lead");
    }
  }

  public RegionReport with(RegionFlow through) {
    return new RegionReport(region, leader, size, through, health);
  }
}
