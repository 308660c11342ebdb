package io.vertikv.txn.route;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitingOperation;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * What all channels of one front-end loop share. Streams and their counters are here, so that a channel holds nothing that must
 * outlive it: the next channel to the same region continues the same streams with higher numbers. A region therefore remembers at
 * most five streams for each loop, however often the loop's channel is closed.
 */
final class ChannelContext {
  /** Waiting operations of one loop; half of what a connection to another store may have without an answer. */
  private static final int WAITS_MAX = 1 << 15;
  private static final long PATIENT_NANOS = 10_000_000_000L;

  final Loop loop;
  final Replicas replicas;
  final RouteConfig config;
  final InFlightOperations intake;
  final RemoteSender remote;
  final ChannelEvents events;
  final long orderedStream;
  /** Each unordered operation is an attempt of its own, which would end the attempt of a line in the same stream. */
  final long unorderedStream;
  /** A write of a batch may start seconds after it got its id. A busy stream could have been forgotten beyond that id by then. */
  final long batchStream;
  /**
   * Waits are named in two streams. A region forgets a stream from its beginning, and then sends back the waits with earlier names.
   * That is rare among operations that have waited for long, since few of them are served.
   */
  private final long quickWaitStream;
  private final long patientWaitStream;
  private final Map<Loop, LoopLink> links = new HashMap<>();
  private long sequence;
  private long attempt;
  private int waits;

  ChannelContext(Loop loop, Replicas replicas, RouteConfig config, InFlightOperations intake, RemoteSender remote,
      ChannelEvents events, RandomGenerator random) {
    this.loop = loop;
    this.replicas = replicas;
    this.config = config;
    this.intake = intake;
    this.remote = remote;
    this.events = events;
    orderedStream = random.nextLong();
    unorderedStream = random.nextLong();
    batchStream = ~unorderedStream;
    quickWaitStream = random.nextLong();
    patientWaitStream = random.nextLong();
  }

  /** Null: the other loop is this loop. */
  LoopLink linkTo(Loop other) {
    if (loop.equals(other)) return null;
    LoopLink link = links.get(other);
    if (link == null) {
      link = new LoopLink(loop, other);
      links.put(other, link);
    }
    return link;
  }

  long nextSequence() { return ++sequence; }

  /** Gives the operation a new request id, and reserves one for each further member of a handover. */
  void nameUnordered(PendingOperation pending) {
    pending.name(unorderedStream, nextSequence());
    if (!(pending.operation() instanceof Handover handover)) return;
    handover.name(new RequestId(unorderedStream, sequence, false));
    sequence += handover.members().size() - 1;
  }

  long nextAttempt() { return ++attempt; }

  long lastAttempt() { return attempt; }

  RequestId nameOf(WaitingOperation operation) {
    boolean patient = operation.waiter().waitedNanos() > PATIENT_NANOS;
    return new RequestId(patient ? patientWaitStream : quickWaitStream, nextSequence(), false);
  }

  boolean hasRoomForWait() { return waits < WAITS_MAX; }

  void countWaits(int more) { waits += more; }
}
