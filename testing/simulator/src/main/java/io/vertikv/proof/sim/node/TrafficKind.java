package io.vertikv.proof.sim.node;

import io.vertikv.store.group.StoreHeartbeats;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestKind;

/** The kinds by which messages between stores are counted. A request and its answer are two messages of one kind. */
public enum TrafficKind {
  /** The messages of groups. */
  RAFT,
  /** The heartbeats between stores, on which the regions' leases rest. */
  HEARTBEATS,
  /** The clients' requests on their way to a region's leader, and the steps of their transactions. */
  OPERATIONS,
  TIMESTAMPS,
  ROUTES,
  PLACEMENT,
  PROBES,
  OTHER;

  static TrafficKind of(GroupMessage message) { return message.group() == StoreHeartbeats.GROUP ? HEARTBEATS : RAFT; }

  static TrafficKind ofRequest(byte[] payload) {
    if (payload[0] == RequestKind.OPERATIONS.code() || payload[0] == RequestKind.OPERATION_BATCH.code())
      return OPERATIONS;
    if (payload[0] == RequestKind.QUIET_READ.code()) return OPERATIONS;
    if (payload[0] == RequestKind.TIMESTAMPS.code()) return TIMESTAMPS;
    if (payload[0] == RequestKind.ROUTES.code()) return ROUTES;
    if (payload[0] == RequestKind.PLACEMENT.code()) return PLACEMENT;
    return payload[0] == RequestKind.PROBE.code() ? PROBES : OTHER;
  }
}
