package io.vertikv.placement.driver;

/** States of regions that operators ask for. */
public enum RegionCondition {
  /** A peer is broken or long silent. */
  DOWN_PEER,
  /** A peer lags. */
  PENDING_PEER,
  /** Fewer replicas than demanded. */
  MISSING_PEER,
  /** More replicas than demanded. */
  EXTRA_PEER,
  /** Its rule or the setting demands fewer than three replicas, and the stores would allow more. */
  FEW_REPLICAS,
  /** At most one voter works, so one lost disk loses its data. */
  SINGLE_COPY,
  /** A replica lives on a store that is down or being removed. */
  LOST_STORE,
  /** In a joint phase. */
  JOINT,
  /** Too big. */
  OVERSIZED,
  /** Too big, and all of it is one key. */
  LARGE_KEY,
  /** Nothing in it. */
  EMPTY,
  /** The store of the region's leader is down or has stopped leading the region, and no other leader has reported the region. */
  SILENT
}
