package io.vertikv.placement.host;

import io.vertikv.placement.report.LoadBucket;
import java.util.List;

/** What a region's leader here has run, since it was opened; on its loop. */
public interface RegionLoad {
  long reads();

  long writes();

  long writtenBytes();

  /** The time that its loop has spent on the region. */
  long busyMillis();

  /** How that was spread over the range of late, in the order of keys; starts anew. */
  List<LoadBucket> takeBuckets();
}
