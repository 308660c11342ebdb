package io.vertikv.resp.session;

import io.vertikv.resp.replication.ReplicaConnection;
import io.vertikv.resp.session.client.Savepoints;
import io.vertikv.resp.session.client.Subscriptions;
import io.vertikv.resp.session.client.Watches;
import io.vertikv.resp.table.MultiBlock;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.OpenTransaction;

/** What a connection's commands leave behind for the next ones: its database, its protocol, its block, its transaction. */
public final class SessionState {
  private int db;
  private byte protocol = 2;

  private MultiBlock block;
  /** Null outside of BEGIN. */
  private OpenTransaction transaction;
  private boolean spoiled;
  private boolean locks;
  /** Null: the transaction has set none. */
  private Savepoints savepoints;
  /** Null: none. */
  private Subscriptions subscriptions;
  private SessionTracking tracking;
  private boolean toldInvalid;
  /** MONITOR. */
  private boolean monitors;
  /** Null: it has said nothing that replicas say. */
  private ReplicaConnection replica;
  private final Watches watches = new Watches();
  /** Keeps the order of this connection's operations at the region. */
  private final Lane lane = new Lane();
  private final LinkOrder linkOrder = new LinkOrder();
  /** READONLY. */
  private boolean readsReplicas;
  /** ALLOW-OOM. */
  private boolean allowsOom;
  /** CLIENT STALE-READS; 0: off. */
  private long staleNanosMax;
  /** Operations that are not answered and that only the leader may answer. */
  private int atLeader;

  /** The number that SELECT chose. */
  int db() { return db; }

  public void select(int db) { this.db = db; }

  /** 2 or 3. */
  public byte protocol() { return protocol; }

  void speak(int protocol) { this.protocol = (byte) protocol; }

  /** Null outside of MULTI. */
  public MultiBlock block() { return block; }

  public void beginBlock() { block = new MultiBlock(); }

  /** EXEC, DISCARD, RESET: the block is over, and so is watching. */
  public MultiBlock endBlock() {
    MultiBlock ended = block;
    block = null;
    watches.clear();
    return ended;
  }

  /** Null: it has subscribed to nothing. */
  public Subscriptions subscriptions() {
    return subscriptions;
  }

  void subscriptions(Subscriptions subscriptions) { this.subscriptions = subscriptions; }

  public boolean monitors() { return monitors; }

  public void monitors(boolean monitors) { this.monitors = monitors; }

  /** It is sent what it has not asked for, and may say nothing for long. */
  boolean listens() {
    return subscriptions != null || monitors;
  }

  /** The same, and who is told of keys that are invalid. */
  boolean isToldUnasked() { return toldInvalid || listens(); }

  /** Of keys that are invalid: he may have redirected that from another connection. */
  void toldInvalid() {
    toldInvalid = true;
  }

  /** Null: CLIENT TRACKING is off. */
  public SessionTracking tracking() {
    return tracking;
  }

  public void tracking(SessionTracking tracking) { this.tracking = tracking; }

  /** RESP2 cannot tell messages from replies: until the last channel is left nearly all commands are refused. */
  public boolean onlyListens() {
    return subscriptions != null && protocol == 2;
  }

  public ReplicaConnection replica() { return replica; }

  public void replica(ReplicaConnection replica) { this.replica = replica; }

  public Watches watches() { return watches; }

  /** Null outside of BEGIN. */
  public OpenTransaction transaction() { return transaction; }

  void open(OpenTransaction begun) {
    transaction = begun;
    spoiled = false;
    locks = false;
    savepoints = null;
  }

  /** See {@link OpenTransaction#lockFirst}. */
  public void lockFirst() {
    locks = true;
    if (transaction != null) transaction.lockFirst();
  }

  boolean mayHoldLocks() { return locks && transaction != null; }

  /** Of the open transaction. */
  public Savepoints savepoints() {
    if (savepoints == null) savepoints = new Savepoints();
    return savepoints;
  }

  /** Commands that were refused since then no longer keep the transaction from committing. */
  public void rollBackTo(Savepoints.Named savepoint) {
    savepoint.point().rollBack();
    spoiled = savepoint.spoiled();
  }

  /** Nothing of the open transaction takes effect, if there is one. */
  void dropTransaction() {
    if (transaction != null) transaction.rollBack();
    transaction = null;
    savepoints = null;
  }

  /** A command of the open transaction was refused: it cannot be committed any more. */
  public void spoil() {
    spoiled = true;
  }

  public boolean isSpoiled() { return spoiled; }

  /** What the client has begun and not ended keeps so much in memory. */
  long bytes() {
    return (block == null ? 0 : block.bytes()) + (transaction == null ? 0 : transaction.bytes()) + watches.bytes()
        + (savepoints == null ? 0 : savepoints.bytes()) + (tracking == null ? 0 : tracking.prefixBytes());
  }

  public Lane lane() { return lane; }

  public LinkOrder linkOrder() { return linkOrder; }

  /** Its commands neither wait for eviction nor are refused above {@code maxmemory}. */
  public boolean allowsOom() {
    return allowsOom;
  }

  public void allowsOom(boolean wanted) { allowsOom = wanted; }

  public void readsReplicas(boolean wanted) { readsReplicas = wanted; }

  /** How old what this node's replica answers may be; 0: not at all, Long.MAX_VALUE: however old. */
  public void readsStale(long nanosMax) {
    staleNanosMax = nanosMax;
  }

  public long staleNanosMax() { return staleNanosMax; }

  /**
   * A read that does may not be overtaken by an earlier write, so there is none on its way. Nor may it bring what was told to be invalid: who caches asks
   * leaders.
   */
  public boolean mayReadAnyReplica() {
    return (readsReplicas || staleNanosMax > 0) && atLeader == 0 && tracking == null;
  }

  public void leaderAsked() { atLeader++; }

  public void leaderAnswered() { atLeader--; }

  /** The connection is over. */
  void end() {
    endBlock();
    dropTransaction();
  }
}
