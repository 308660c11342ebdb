package io.vertikv.placement.topology;

import io.vertikv.placement.report.RegionDescriptor;

/** Tells placement, which knows no key format, which regions share a hash slot. The regions of one slot must be neighbours. */
@FunctionalInterface
public interface RegionSlots {
  int NO_SLOT = -1;
  /** For keys without slots. */
  RegionSlots NONE = _ -> NO_SLOT;

  /** The slot that the region counts for, or {@link #NO_SLOT}, also for a region of several whole slots. */
  int of(RegionDescriptor region);
}
