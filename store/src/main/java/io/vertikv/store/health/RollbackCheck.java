package io.vertikv.store.health;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.health.GenerationWire.Announcement;
import io.vertikv.store.health.Generations.Seen;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out, before this store votes, whether it was started from an older copy of its data folder. Such a store has forgotten entries
 * and votes, and together with a lagging store it would elect a leader that lacks acknowledged writes.
 *
 * <p>A folder cannot tell its own age, so the other stores remember it. Once a second a store raises its folder's <i>generation</i>, syncs
 * it, and then announces it to a few stores in turn. Each store keeps the highest generation of every other store on disk, and answers with it. An answer above
 * the folder's generation proves a rollback. The generation is synced apart from the Raft log, so a power cut never lowers it, whatever
 * the sync mode.
 *
 * <p>After a start, Raft messages pass only between this store and those that have answered. None pass until all have, or until
 * {@link #WAIT_ROUNDS} are over, because only some of the stores may know. Waiting for all without a limit would let one dead store stop
 * the cluster. A group's only voter needs no message to commit, so it does not lead until {@link #isWaitOver}.
 *
 * <p>Used only on the home loop, except where a method says otherwise.
 */
public final class RollbackCheck implements RequestDispatcher.RequestHandler {
  static final int WAIT_ROUNDS = 3;

  /** In a larger cluster the stores take turns. So a copy that is some seconds old is known to more of them than a small cluster has. */
  static final int ANNOUNCED_PER_ROUND = 5;
  private static final Logger LOG = LoggerFactory.getLogger(RollbackCheck.class);
  private static final long TIMEOUT_NANOS = 10_000_000_000L;

  /** The place of the {@link Generations} in the data folder. Both methods block. */
  public interface Disk {
    /** {@link Generations#NONE} if none were written. */
    Generations read();

    /** Returns when they are durable. Throws {@link UncheckedIOException} if they may not be. */
    void write(Generations generations);
  }

  /**
   * @param holdsData false for a gateway, which has nothing to forget, and only remembers the generations of others
   * @param others the other stores of the cluster, reachable or not
   * @param fatal stops the node
   */
  public record Store(long incarnation, boolean holdsData, Supplier<List<Long>> others,
      StoreConditions conditions, Consumer<RuntimeException> fatal) {}

  private final Loop loop;
  private final StoreRequests requests;
  private final Executor workers;
  private final Disk disk;
  private final Store store;
  private final long atStart;
  private final boolean waits;
  private final SortedMap<Long, Seen> seen;
  private final Set<Long> answered = new HashSet<>();
  private final SortedSet<Long> refused = new TreeSet<>();
  private Generations saved;
  private boolean saving;
  private boolean savingFails;
  private int rounds;
  /** The position among the other stores of the next one to be told. */
  private int turn;
  private volatile Set<Long> admitted = Set.of();
  private volatile boolean waited;
  private volatile boolean rolledBack;

  /** Blocks. */
  public RollbackCheck(Loop loop, Transport transport, Executor workers, Disk disk, Store store) {
    this.loop = loop;
    requests = StoreRequests.within(TIMEOUT_NANOS, loop, transport);
    this.workers = workers;
    this.disk = disk;
    this.store = store;
    saved = disk.read();
    atStart = saved.own();
    waits = atStart != 0;
    seen = new TreeMap<>(saved.others());
  }

  /**
   * Whether Raft messages and removal notices may pass between this store and that one. A folder without a generation does not wait: it is new, or an
   * earlier release wrote it. Any thread.
   */
  public boolean admits(long other) {
    return !rolledBack && (!waits || admitted.contains(other));
  }

  /** True once all stores have confirmed the generation, or the silent ones have had their time. Any thread. */
  public boolean isWaitOver() {
    return !rolledBack && (!waits || waited);
  }

  /** The transport without the Raft messages for stores that are not admitted. Any thread. */
  public Transport guard(Transport unguarded) {
    return new Guarded(unguarded);
  }

  public void everySecond() {
    if (rolledBack) return;
    List<Long> others = store.others().get();
    if (rounds < WAIT_ROUNDS) rounds++;
    admit();
    seen.keySet().retainAll(others);
    refused.retainAll(others);
    report();
    // A copy that counted on without an answer would reach the generation that the others know, and pass at its next start.
    boolean rises = store.holdsData() && !admitted.isEmpty();
    Generations next = new Generations(saved.own() + (rises ? 1 : 0), seen);
    if (saving || next.equals(saved)) announceInTurn();
    else save(next);
  }

  private void admit() {
    if (rounds < WAIT_ROUNDS && !answered.containsAll(store.others().get())) return;
    admitted = Set.copyOf(answered);
    waited = true;
  }

  private void save(Generations next) {
    saving = true;
    workers.execute(() -> {
      try {
        disk.write(next);
        loop.execute(() -> saved(next, false));
      } catch (UncheckedIOException failed) {
        loop.execute(() -> {
          if (!savingFails) LOG.warn("the generation of the data folder cannot be saved: {}", failed.getMessage());
          saved(saved, true);
        });
      }
    });
  }

  private void saved(Generations durable, boolean failed) {
    saved = durable;
    saving = false;
    savingFails = failed;
    announceInTurn();
  }

  /** A store that has not answered is asked in every round, because its Raft messages wait for that. */
  private void announceInTurn() {
    List<Long> others = store.others().get();
    for (int i = 0; i < others.size(); i++) {
      if (Math.floorMod(i - turn, others.size()) < ANNOUNCED_PER_ROUND || !answered.contains(others.get(i)))
        announce(others.get(i));
    }
    if (!others.isEmpty()) turn = (turn + ANNOUNCED_PER_ROUND) % others.size();
  }

  /** Tells the store this folder's generation, and compares its answer. */
  public void announce(long other) {
    byte[] request = GenerationWire.encode(new Announcement(store.incarnation(), atStart, saved.own()));
    requests.ask(other, request, GenerationWire::seen).start(known -> compare(other, known),
        failure -> LOG.debug("store {} has not confirmed the generation: {}", other, failure));
  }

  private void compare(long other, Seen known) {
    if (rolledBack) return;
    // The same incarnation can go back too: in a virtual machine that is restored with its memory.
    long own = known.incarnation() == store.incarnation() ? saved.own() : atStart;
    if (known.generation() > own) {
      rolledBack = true;
      store.fatal().accept(new DataRolledBack("it has generation " + own + ", and store " + other + " has seen "
          + known.generation()));
    } else if (answered.add(other)) {
      admit();
    }
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    Announcement said;
    try {
      said = GenerationWire.announcement(payload);
    } catch (MalformedBytes malformed) {
      LOG.warn("the generation of store {} cannot be decoded: {}", fromStore, malformed.getMessage());
      return;
    }
    Seen known = seen.getOrDefault(fromStore, Seen.NEVER);
    if (known.incarnation() != said.incarnation() && known.generation() > said.atStart()) {
      refused.add(fromStore);
    } else {
      refused.remove(fromStore);
      if (said.present() > known.generation()) seen.put(fromStore, new Seen(said.incarnation(), said.present()));
    }
    report();
    answer.accept(GenerationWire.encode(known));
  }

  private void report() {
    store.conditions().set(StoreCondition.DATA_ROLLED_BACK, refused.isEmpty()
        ? Optional.empty()
        : Optional.of("store " + refused.getFirst() + " was started from an older copy of its data folder"));
  }

  private final class Guarded implements Transport {
    private final Transport unguarded;

    Guarded(Transport unguarded) { this.unguarded = unguarded; }

    @Override
    public void send(long to, GroupMessage message) {
      if (admits(to)) unguarded.send(to, message);
    }

    @Override
    public void request(long to, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      unguarded.request(to, payload, deadlineNanos, reply);
    }

    @Override
    public void flush() { unguarded.flush(); }
  }
}
