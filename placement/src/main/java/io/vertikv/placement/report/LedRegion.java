package io.vertikv.placement.report;

/** A region, and the store that leads it in a Raft term. */
public record LedRegion(RegionDescriptor region, long leaderStore, long term) {}
