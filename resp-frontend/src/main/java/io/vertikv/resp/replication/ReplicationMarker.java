package io.vertikv.resp.replication;

import java.util.OptionalLong;

/**
 * Follows one moment to the Redis replicas that this node feeds: it stands after all that was committed, anywhere in the cluster, when it was made. Any
 * thread; nothing here blocks.
 */
public interface ReplicationMarker {
  /** Of a node that feeds no replica. */
  ReplicationMarker NONE = new ReplicationMarker() {};

  /** Each replica that is connected and reading was sent all before the marker. */
  default boolean isSent() {
    return true;
  }

  /** A replica that has exactly this offset has all before the marker. Empty: no replica is fed. */
  default OptionalLong offset() {
    return OptionalLong.empty();
  }

  /** How many connected replicas have acknowledged all before the marker. */
  default int acknowledged() { return 0; }

  /** Ends the notifications. */
  default void close() {}
}
