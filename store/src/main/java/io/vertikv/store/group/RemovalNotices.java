package io.vertikv.store.group;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells replicas that they were removed from their group: nobody replicates to them any more, so they would never learn it
 * from the log. Who leads tells every peer that has left, until its store has confirmed; any member tells a peer that has
 * left and still sends messages. The other way round, a store that has destroyed a replica says so to whoever still writes
 * to it, and one that has put a broken replica out of service says so to the group until it is removed. Only for its loop.
 *
 * <pre>
 * request    kind u8 = DEPARTURE | what u8 | group u64 | peer u64
 *            what = 1: your peer has left the group      2: the peer that you wrote to is no more
 *                   3: this peer here is broken and takes no part; older builds answer, and do nothing
 * answer     1 u8: understood; for what = 1 after the tombstone is on disk
 * </pre>
 */
public final class RemovalNotices implements RequestDispatcher.RequestHandler {
  /** Takes a replica of this store out of service. */
  public interface Retirement {
    /** @param buried runs once the tombstone is on disk; at once when it is already */
    void retire(RaftGroup group, Runnable buried);

    /**
     * A peer that is not here was removed; a request to create it may still be on its way.
     *
     * @param noted runs once that is in vain for good
     */
    void exclude(long group, long peer, Runnable noted);
  }

  private enum What {
    YOURS_LEFT(1), MINE_IS_NO_MORE(2), MINE_IS_BROKEN(3);

    final int code;

    What(int code) { this.code = code; }
  }

  private record Addressee(What what, long store, long group, long peer) {}

  private static final Logger LOG = LoggerFactory.getLogger(RemovalNotices.class);
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(4);
  /** More than a cluster ever has under way; beyond it old ones may be told again early. */
  private static final int REMEMBERED_MAX = 1024;
  private static final byte[] UNDERSTOOD = {1};

  private final Loop loop;
  private final Transport transport;
  private final LoopGroups groups;
  private final Retirement retirement;
  private final Map<Addressee, Long> toldNanos = new HashMap<>();
  private final Set<Addressee> confirmed = new HashSet<>();

  public RemovalNotices(Loop loop, Transport transport, LoopGroups groups, Retirement retirement) {
    this.loop = loop;
    this.transport = transport;
    this.groups = groups;
    this.retirement = retirement;
  }

  /** About once a second: who has left some of these groups and has not confirmed is told again. */
  public void tick(Collection<RaftGroup> some) {
    for (RaftGroup group : some) {
      if (!group.leads()) continue;
      group.peers().untold().forEach((peer, store) -> tell(new Addressee(What.YOURS_LEFT, store, group.id(), peer)));
    }
    transport.flush();
  }

  /** A peer that has left sends messages. */
  public void heardFrom(long store, long group, long peer) {
    tell(new Addressee(What.YOURS_LEFT, store, group, peer));
  }

  /** Somebody writes to a peer that this store has destroyed. */
  public void addressed(long fromStore, long group, long peer) {
    tell(new Addressee(What.MINE_IS_NO_MORE, fromStore, group, peer));
  }

  /** A peer of this store is out of service, and somebody who may lead its group should know; as often as wanted. */
  public void broken(long toStore, long group, long peer) {
    tell(new Addressee(What.MINE_IS_BROKEN, toStore, group, peer));
    transport.flush();
  }

  private void tell(Addressee whom) {
    if (confirmed.contains(whom)) return;
    Long before = toldNanos.get(whom);
    long nowNanos = loop.nanoTime();
    if (before != null && nowNanos - before < PAUSE_NANOS) return;
    if (toldNanos.size() >= REMEMBERED_MAX) toldNanos.clear();
    toldNanos.put(whom, nowNanos);
    byte[] payload = new ByteWriter(18).u8(RequestKind.DEPARTURE.code()).u8(whom.what.code).u64(whom.group)
        .u64(whom.peer).toByteArray();
    StoreRequests requests = StoreRequests.until(nowNanos + ANSWER_NANOS, transport);
    requests.queue(whom.store, payload, StoreRequests.AS_BYTES).start(_ -> {
      // A stale sender may have fallen silent and come back: only what is final is not said again.
      if (whom.what != What.YOURS_LEFT) return;
      if (confirmed.size() < REMEMBERED_MAX) confirmed.add(whom);
      RaftGroup group = groups.group(whom.group);
      if (group != null) group.peers().departureKnown(whom.peer);
    }, failure -> LOG.debug("store {} was not notified that peer {} has left group {}: {}", whom.store, whom.peer,
        whom.group, failure));
  }

  @Override
  public long groupOf(byte[] payload) {
    ByteReader in = new ByteReader(payload, 1, payload.length - 1);
    in.u8();
    return in.u64();
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    // An older copy of the folder must not confirm a departure, of which the current folder would never hear. The sender repeats its notice.
    if (!groups.admits(fromStore)) return;
    int what;
    long id;
    long peer;
    try {
      ByteReader in = new ByteReader(payload, 1, payload.length - 1);
      what = in.u8();
      id = in.u64();
      peer = in.u64();
      in.expectEnd();
    } catch (MalformedBytes unknown) {
      LOG.warn("store {} sent a notice that this version does not understand: {}", fromStore, unknown.getMessage());
      return;
    }
    Runnable understood = () -> {
      answer.accept(UNDERSTOOD);
      transport.flush();
    };
    RaftGroup group = groups.group(id);
    if (what == What.YOURS_LEFT.code && group != null && group.peer() == peer) {
      LOG.warn("store {} reports that the local peer {} of group {} was removed", fromStore, peer, id);
      retirement.retire(group, understood);
      return;
    }
    if (what == What.YOURS_LEFT.code) {
      retirement.exclude(id, peer, understood);
      return;
    }
    if (what == What.MINE_IS_NO_MORE.code && group != null) {
      LOG.info("store {} reports that its peer {} of group {} is deleted", fromStore, peer, id);
      group.peerGone(peer);
    }
    if (what == What.MINE_IS_BROKEN.code && group != null) {
      if (group.peers().hasLeft(peer)) heardFrom(fromStore, id, peer);
      else group.peerBroken(peer);
    }
    understood.run();
  }
}
