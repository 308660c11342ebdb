package io.vertikv.txn;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.VoterCopies;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.List;
import java.util.Set;

/**
 * What a region's leader does for steps of distributed transactions and for background work. Commands do not use it. For the operation's thread.
 * On a worker, {@link #participant}, {@link #retain}, {@link #raiseSafePoint}, {@link #writeAsOf} and {@link #copies} throw {@link IllegalStateException}.
 */
public interface LeaderDuties {
  /** For {@link #writeAsOf}: the writes get the timestamp of their batch although they were visible before, so earlier snapshots end. */
  long LATE = -1;

  /** @throws IllegalStateException if the transaction has no {@link RegionAccess#leader} */
  static LeaderDuties of(Tx tx) {
    return tx.region().leader().orElseThrow(() -> new IllegalStateException("this operation needs a region's leader"));
  }

  /**
   * The operation acts for a transaction, whose locks do not block it.
   *
   * @param name of the transaction, or the key of its record in this region
   */
  void actFor(Bytes name);

  /** The region's part in transactions over several regions. */
  Participant participant();

  /**
   * Closes the region to all writers but the transaction that the operation acts for, until that ends or its heartbeats stop.
   * Takes effect at once, even if the operation fails. Waits until no other transaction is prepared in the region, and then for the turns of blocked clients.
   *
   * @param since   0 to close the region; otherwise checks that this closure still holds
   * @param patient whether to wait for another transaction that has closed it
   * @param extraSilenceNanos a new closure outlasts so much more silence of its transaction than a lock does
   * @return a number that identifies the closure within the region; 0 if it is not closed
   */
  long close(long since, boolean patient, long extraSilenceNanos);

  /** Whether a transaction has locked the unit that begins with this key. A hint for work that can be postponed and should not wait. */
  boolean isHeld(byte[] unit);

  /** True if old versions are retained for a while; then a transaction's writes have one commit_ts in all regions. */
  boolean keepsHistory();

  /**
   * An operation that would write so many bytes into a range without rows should {@linkplain Execution#takeTime move to a worker}, and begin
   * with a scan of that range: its rows then become a table file.
   */
  int gapBytesMin();

  /** False if this key, which is absent, was certainly not deleted after the timestamp. Only on the loop. */
  boolean mayHaveDeleted(byte[] key, long afterTs);

  /** The commit timestamp of a locked key whose value has been evicted, without loading it; 0 for any other key. Only on the loop. */
  long evictedVersion(byte[] key);

  /**
   * Ends the operation as too large, unless a later one may write so much. A commit cannot be refused, so its prewrite asks.
   *
   * @param cleared the ranges that the commit deletes; it writes their records of ended transactions again
   */
  void requireFit(WriteSize commit, List<KeyRange> cleared);

  /** Before the operation writes the values of this prepared record, which all replicas have already. No estimate of its size may then refuse it. */
  void commitsRecord(byte[] key, int largestValueBytes);

  /** Later writes of the operation became visible at this timestamp, which precedes that of its batch; 0: with its batch. */
  void writeAsOf(long commitTs);

  /**
   * For a key space whose clients choose their own timestamps: the operation reads at this one. Call it before anything that could
   * move the operation to a worker, where it has no effect.
   */
  void noteRead(long ts);

  /**
   * No leader of these keys has {@linkplain #noteRead noted} a later read. On a worker it is {@link Long#MAX_VALUE}, because reads go on
   * beside the operation.
   */
  long readTs();

  /**
   * A timestamp that the oracle had issued before the operation ran, which need not be true of {@link #readTs}. No leader of these keys has
   * reported its locks for a later one without seeing this operation's writes.
   */
  long issuedTs();

  /** Such a key space may lack versions below this timestamp. It is stored with the region, and never falls for any key. */
  long safePoint();

  void raiseSafePoint(long ts);

  /** In order, the keys of a range whose last writes {@link RegionAccess#due} may not show yet. Only on a worker. */
  List<byte[]> unappliedIn(KeyRange range);

  /** Replaces the region's own leases, from the next log entry on. Only while they are not {@linkplain #leasesAreSealed sealed}. */
  void retain(RetentionLeases next);

  /** True if the cluster's record has replaced the region's own leases, or is about to. */
  boolean leasesAreSealed();

  /** Ends all changes of the region's own leases, and returns these leases for the cluster's record. They hold until that exists. */
  RetentionLeases sealLeases();

  /** Tells this leader's store of a new lease. The operation ends only when all that has run before is committed. */
  void announceLeases(LeaseNotice notice);

  /** True if a blocked client waits for the key. False on a worker. */
  boolean isAwaited(byte[] key);

  /**
   * Reserves a key for a blocked client that takes its element in a later operation: other operations on the key wait until {@link #passTurn}, or for
   * half a second. This operation must not write. It completes without waiting for a commit, so its outcome is only a hint. Nothing is reserved on a worker,
   * or if another client has the turn.
   *
   * @param ticket names the client's command; a client that has blocked earlier has a smaller one
   */
  void takeTurn(byte[] key, TransactionId ticket);

  /** True if the operation would have to wait because the key is reserved. The key counts as written when that turn ends. */
  boolean isTurnOfAnother(byte[] key);

  /**
   * Waits while the key is reserved for a client with a smaller ticket. From then on, no turn stops the operation. So two clients that have turns never
   * wait for each other.
   *
   * @return whether the key is reserved for this ticket; always true on a worker
   */
  boolean enterTurn(byte[] key, TransactionId ticket);

  /** Ends the client's turn, if it has one. Takes effect at once, and has no effect on a worker. */
  void passTurn(byte[] key, TransactionId ticket);

  /** True if the request was certainly not done or answered here. Only on the loop. */
  boolean isNew(Participant.Request request);

  /** The request counts as done if this operation's writes stand. Only on the loop. */
  void remember(Participant.Request request);

  /** The operation waits for a log entry of its own batch, even if that is empty. Only on the loop. */
  void forceEntry();

  /**
   * The stores, possibly including the leader's, that durably have all that the region had committed when the operation first ran.
   * If there are fewer than wanted, the operation waits and runs again when there are enough. As with {@link Execution#await},
   * a withdrawn operation completes with its present outcome.
   *
   * @param place the same object in each run of the operation, which has no other
   * @param key   must lie in the region
   */
  Set<Long> copies(Waiter place, byte[] key, int wanted);

  /** The voters among the {@link #copies} that this run has found with the same place, for each set of voters. Only on the loop. */
  List<VoterCopies> voterCopies(Waiter place);
}
