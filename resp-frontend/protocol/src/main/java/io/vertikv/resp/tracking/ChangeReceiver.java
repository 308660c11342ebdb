package io.vertikv.resp.tracking;

import io.vertikv.resp.tracking.TrackingWire.Continuity;
import io.vertikv.resp.tracking.TrackingWire.Listen;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Latch;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * The other stores, as far as this one has asked them to tell of what they change: about once a second again, while anybody here caches. An answer vouches that
 * nothing was left out since the last one. Without it, all that clients have cached is invalid, each time anew. Only for the home loop.
 */
final class ChangeReceiver {
  /** The most that the prefixes take in a request. With more, this store listens to all keys. */
  static final int PREFIX_BYTES_MAX = 64 << 10;

  private final Transport transport;
  private final StoreRequests requests;
  private final LongPredicate reaches;
  private final Runnable doubt;
  private final Map<Long, SourceStore> tellers = new HashMap<>();
  private Listen wanted;
  private byte[] question;

  /** @param doubt something may have been changed of which this store has not heard */
  ChangeReceiver(Loop home, Transport transport, long life, LongPredicate reaches, Runnable doubt) {
    this.transport = transport;
    requests = StoreRequests.within(Requests.ANSWER_NANOS, home, transport);
    wanted = Listen.toAllKeys(life);
    question = TrackingWire.ask(wanted);
    this.reaches = reaches;
    this.doubt = doubt;
  }

  /** Sets what the next requests ask for. */
  void listenTo(Directories directories, Collection<Bytes> prefixes) {
    if (!directories.exist()) return;
    boolean tooMany = prefixes.stream().mapToLong(prefix -> 1 + prefix.length()).sum() > PREFIX_BYTES_MAX;
    List<Bytes> sorted = tooMany ? Listen.ALL_KEYS : prefixes.stream().sorted().toList();
    long digest = directories.digest();
    if (digest == wanted.digest() && sorted.equals(wanted.prefixes())) return;
    wanted = new Listen(wanted.life(), wanted.sequence() + 1, digest, sorted);
    question = TrackingWire.ask(wanted);
  }

  /** True if the store has failed to answer. Its next answer invalidates all keys. */
  boolean isLost(long store) {
    SourceStore teller = tellers.get(store);
    return teller != null && teller.lost;
  }

  /** Call this method periodically. @param caches whether a client of this node caches keys */
  void look(Collection<Long> stores, boolean caches) {
    for (long store : List.copyOf(tellers.keySet())) if (!stores.contains(store)) tellers.remove(store).heard();
    for (long store : stores) tellers.computeIfAbsent(store, SourceStore::new);
    for (SourceStore each : tellers.values()) {
      if (caches) each.ask();
      else each.last = null;
    }
    transport.flush();
  }

  /** A new connection: what was under way is lost. */
  void connected(long store) {
    SourceStore teller = tellers.get(store);
    if (teller == null || !teller.isAsked()) return;
    teller.ask();
    transport.flush();
  }

  /** Runs the task on the loop once all stores that answer report to this one, and know its prefixes. */
  void announce(Loop loop, Runnable then) {
    Latch latch = new Latch(loop, then);
    for (SourceStore each : tellers.values()) {
      if (each.last != null && each.knownSequence == wanted.sequence() || each.lost) continue;
      latch.expect();
      each.waiting.add(new Announcement(wanted.sequence(), latch));
      each.ask();
    }
    transport.flush();
    latch.heard();
  }

  /**
   * A store that nobody reaches changes nothing that this one could read: for that, a majority of the region's voters would have to be with it, and they are with
   * those who answer here.
   */
  private boolean isOutOfReach(long store) {
    return !reaches.test(store)
        && tellers.values().stream().allMatch(each -> each.last == null || each.last.unreached().contains(store));
  }

  /** The latch waits until a store knows the prefixes of this sequence, or of a later one. */
  private record Announcement(long sequence, Latch latch) {}

  private final class SourceStore {
    private final long store;
    /** Null: it has not said that it tells. */
    private Continuity last;
    private boolean underWay;
    /** The sequences of the last request, and of the last request that was answered. */
    private long askedSequence;
    private long knownSequence;
    /** It did not answer: nobody waits for it. */
    private boolean lost;
    private boolean doubted;
    /** In the order of their sequences. */
    private final ArrayDeque<Announcement> waiting = new ArrayDeque<>();

    SourceStore(long store) { this.store = store; }

    boolean isAsked() { return last != null || lost; }

    void ask() {
      if (underWay) return;
      underWay = true;
      askedSequence = wanted.sequence();
      requests.<Continuity>queue(store, question, TrackingWire::vouched).start(this::answered, _ -> failed());
    }

    private void answered(Continuity now) {
      underWay = false;
      lost = false;
      doubted = false;
      boolean continues = now.continues(last);
      last = now;
      knownSequence = askedSequence;
      if (!continues) doubt.run();
      heardUpTo(knownSequence);
      if (waiting.isEmpty()) return;
      ask();
      transport.flush();
    }

    private void failed() {
      underWay = false;
      last = null;
      lost = true;
      if (!doubted || !isOutOfReach(store)) doubt.run();
      doubted = true;
      heard();
    }

    private void heard() { heardUpTo(wanted.sequence()); }

    private void heardUpTo(long sequence) {
      while (!waiting.isEmpty() && waiting.getFirst().sequence <= sequence) waiting.removeFirst().latch.heard();
    }
  }
}
