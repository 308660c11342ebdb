package io.vertikv.placement.cluster;

import io.vertikv.placement.rule.StoreLabels;

/**
 * A store as the cluster has it on record.
 *
 * @param name from its configuration; empty: it has none. A removed store keeps its name
 * @param draining an operator wants no leaders on it, for a restart say; its replicas stay
 * @param gateway it serves clients and never holds a replica; fixed when the store first registers
 */
public record StoreRecord(long id, String name, StoreAddresses addresses, StoreLabels labels, StoreLife life,
    boolean draining, boolean gateway) {
  public static final int NAME_CHARACTERS_MAX = 253;

  public StoreRecord {
    if (id <= 0) throw new IllegalArgumentException("a store's id is positive: " + id);
    if (name.length() > NAME_CHARACTERS_MAX)
      throw new IllegalArgumentException("a store's name has at most " + NAME_CHARACTERS_MAX + " characters");
  }

  /** It may hold replicas for good. */
  public boolean keepsData() { return life.stays() && !gateway; }

  StoreRecord with(StoreLife next) { return new StoreRecord(id, name, addresses, labels, next, draining, gateway); }

  StoreRecord named(String next) { return new StoreRecord(id, next, addresses, labels, life, draining, gateway); }

  StoreRecord with(boolean drain) { return new StoreRecord(id, name, addresses, labels, life, drain, gateway); }

  StoreRecord asGateway(boolean is) { return new StoreRecord(id, name, addresses, labels, life, draining, is); }
}
