package io.vertikv.resp.tracking;

import io.vertikv.resp.tracking.KeyDirectory.EarlierChange;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Subscribes to the keys that this node's clients read, each at its {@link KeyDirectory}. A read does not wait for its subscription.
 * Instead the directory answers how long ago the key has changed, and the key is invalidated if that may have been after the read began.
 * Only durations are compared, so clocks may have any offset. On the home loop, but for {@link #subscribe}.
 */
final class KeySubscriber {
  /** Clock rates may differ by one part in so many. Leases allow less. */
  private static final int DRIFT_PARTS = 4;

  /** @param startedNanos on the home loop's clock, before the read set out */
  record Read(Bytes name, long startedNanos) {
    long weight() { return (long) ChangedKeys.OVERHEAD + name.length(); }
  }

  private final Loop home;
  private final Transport transport;
  private final StoreRequests requests;
  private final long self;
  private final KeyDirectory local;
  private final LongPredicate isLost;
  private final AtomicLong underWayBytes = new AtomicLong();
  private Directories directories = Directories.NONE;

  /** @param isLost see {@link ChangeReceiver#isLost} */
  KeySubscriber(Loop home, Transport transport, long self, KeyDirectory local, LongPredicate isLost) {
    this.home = home;
    this.transport = transport;
    this.requests = StoreRequests.within(Requests.ANSWER_NANOS, home, transport);
    this.self = self;
    this.local = local;
    this.isLost = isLost;
  }

  void use(Directories current) { directories = current; }

  /** Any thread, once there are directories. @param reader is told, on any thread, of the keys that it must not cache */
  void subscribe(List<Read> reads, Consumer<DroppedKeys> reader) {
    long bytes = weightOf(reads);
    if (underWayBytes.addAndGet(bytes) <= Requests.UNDER_WAY_BYTES_MAX) {
      home.execute(() -> distribute(reads, reader));
    } else {
      underWayBytes.addAndGet(-bytes);
      reader.accept(new DroppedKeys(namesOf(reads)));
    }
  }

  private void distribute(List<Read> reads, Consumer<DroppedKeys> reader) {
    Map<Long, List<Read>> byStore = new TreeMap<>();
    for (Read read : reads) byStore.computeIfAbsent(directories.storeOf(read.name), _ -> new ArrayList<>()).add(read);
    byStore.forEach((store, some) -> {
      if (store == self) finish(some, local.subscribe(self, namesOf(some)), reader);
      // Writers that cannot reach a directory notify all stores. If some can, or when it returns, all keys are invalidated.
      else if (isLost.test(store)) finish(some, List.of(), reader);
      else Requests.split(some, Read::weight, (part, bytes) -> send(store, part, bytes, reader));
    });
    transport.flush();
  }

  private void send(long store, List<Read> reads, long bytes, Consumer<DroppedKeys> reader) {
    requests
        .queue(store, DirectoryWire.subscribe(namesOf(reads)),
            answer -> DirectoryWire.earlierChanges(answer, reads.size()))
        .start(earlier -> finish(reads, earlier, reader), _ -> {
          underWayBytes.addAndGet(-bytes);
          reader.accept(new DroppedKeys(namesOf(reads)));
        });
  }

  private void finish(List<Read> reads, List<EarlierChange> earlier, Consumer<DroppedKeys> reader) {
    underWayBytes.addAndGet(-weightOf(reads));
    long nowNanos = home.nanoTime();
    List<Bytes> overtaken = new ArrayList<>();
    for (EarlierChange change : earlier) {
      Read read = reads.get(change.index());
      long elapsedNanos = nowNanos - read.startedNanos;
      if (change.ageNanos() <= elapsedNanos + elapsedNanos / DRIFT_PARTS) overtaken.add(read.name);
    }
    if (!overtaken.isEmpty()) reader.accept(new DroppedKeys(overtaken));
  }

  private static long weightOf(List<Read> reads) { return reads.stream().mapToLong(Read::weight).sum(); }

  private static List<Bytes> namesOf(List<Read> reads) { return reads.stream().map(Read::name).toList(); }
}
