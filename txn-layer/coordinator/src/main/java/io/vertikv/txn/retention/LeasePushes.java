package io.vertikv.txn.retention;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.lease.DatedLeases;
import io.vertikv.txn.lease.KnownLeases;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a changed record of leases to all stores, and takes the records that other stores send. On the home loop. */
public final class LeasePushes implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(LeasePushes.class);
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(2);

  /**
   * @param others          the ids of all other stores
   * @param afterTimestamps runs a task on this loop, once the batches that have run on this store so far have their timestamps
   */
  public record Environment(Loop loop, Transport transport, Supplier<List<Long>> others,
      Consumer<Runnable> afterTimestamps) {}

  private final Environment environment;
  private final StoreRequests requests;
  private final KnownLeases known;
  /** Stores that have let a request time out. Commands do not wait for them until they answer again. */
  private final Set<Long> silent = new HashSet<>();

  public LeasePushes(Environment environment, KnownLeases known) {
    this.environment = environment;
    requests = StoreRequests.within(ANSWER_NANOS, environment.loop, environment.transport);
    this.known = known;
  }

  /** Sends the record, and waits for no store. */
  public void spread(DatedLeases leases) {
    spread(new LeaseWire.Push(leases, false), _ -> {});
  }

  /** @param done runs when all stores that are not silent have answered or failed, and gets true if all stores have answered */
  void spread(LeaseWire.Push push, Consumer<Boolean> done) {
    List<Long> stores = environment.others.get();
    silent.retainAll(stores);
    List<Long> awaited = stores.stream().filter(store -> !silent.contains(store)).toList();
    Round round = new Round(awaited.size() + 1, silent.isEmpty(), done);
    requests.askAll(stores, LeaseWire.encode(push), StoreRequests.AS_BYTES, (store, _) -> {
      silent.remove(store);
      if (awaited.contains(store)) round.ended(true);
    }, (store, failure) -> {
      if (failure == Transport.RequestFailure.DEADLINE) silent.add(store);
      if (awaited.contains(store)) round.ended(false);
    });
    take(push, () -> round.ended(true));
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    try {
      take(LeaseWire.push(payload), () -> {
        answer.accept(LeaseWire.receipt());
        environment.transport.flush();
      });
    } catch (MalformedBytes malformed) {
      LOG.warn("the record of leases from store {} cannot be read: {}", fromStore, malformed.getMessage());
    }
  }

  /** A batch that has run without a new lease may have done what the lease forbids, so its timestamp must be before the lease's. */
  private void take(LeaseWire.Push push, Runnable done) {
    known.learn(push.leases());
    if (push.awaited()) environment.afterTimestamps.accept(done);
    else done.run();
  }

  private static final class Round {
    private final Consumer<Boolean> done;
    private int open;
    private boolean reachedAll;

    Round(int open, boolean awaitsAll, Consumer<Boolean> done) {
      this.open = open;
      this.reachedAll = awaitsAll;
      this.done = done;
    }

    void ended(boolean answered) {
      reachedAll &= answered;
      if (--open == 0) done.accept(reachedAll);
    }
  }
}
