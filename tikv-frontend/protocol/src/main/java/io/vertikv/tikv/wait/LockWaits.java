package io.vertikv.tikv.wait;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.AddressedCall;
import io.vertikv.tikv.call.CallLimits;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionCall;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.mvcc.KeyLock;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.tikv.percolator.ClientTimestamps;
import io.vertikv.tikv.percolator.KeyErrors;
import io.vertikv.tikv.percolator.LockInfo;
import io.vertikv.tikv.percolator.PessimisticLockCall;
import io.vertikv.tikv.percolator.TxnCall;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.WaitHandle;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * KvPessimisticLock with its wait. The client's node tries to lock, waits at the leader until the lock in the way is gone, and tries
 * again. It reports each wait to the {@link WaitGraph} of the node that leads the first row of the key space. One for each node; any thread.
 */
public final class LockWaits {
  public static final String METHOD_NAME = "KvPessimisticLock";
  private static final int DEADLOCK = 2;
  private static final TikvMethod AWAIT = TikvMethod.step("AwaitUnlock", 10,
      entry -> new Unlock(WaitGraph.Wait.of(entry)));

  /** The calls of this node's clients that wait, with their entries. */
  private final Map<Locking, byte[]> current = new ConcurrentHashMap<>();
  private final WaitGraph graph = new WaitGraph();
  private final TikvMethod beginWait = TikvMethod.step("BeginWait", 11,
      entry -> new TxnCall(Mode.READ, List.of(), (tx, _) -> detect(WaitGraph.Wait.of(entry), tx.nowMillis())));
  private final TikvMethod endWait = TikvMethod.step("EndWait", 12,
      entry -> new TxnCall(Mode.READ, List.of(), (_, _) -> {
        graph.remove(WaitGraph.Wait.of(entry));
        return new ProtoWriter();
      }));

  public TikvMethod lockMethod() {
    return new TikvMethod(METHOD_NAME, 23, TikvMethod.ErrorField.KEY_ERROR, PessimisticLockCall::new,
        ClientTimestamps.checking(PessimisticLockCall::latestTs,
            (sender, call, done) -> new Locking(sender, call, done).attempt(call)));
  }

  public List<TikvMethod> steps() { return List.of(AWAIT, beginWait, endWait); }

  /** Answers GetLockWaitInfo, which TiDB asks of every store. @param room in bytes */
  public CallResult list(int room) {
    int entries = 3;
    ProtoWriter response = new ProtoWriter();
    for (byte[] entry : current.values()) {
      int bytes = response.length() + ProtoWriter.sizeOf(entries, entry.length);
      if (bytes > CallLimits.RESPONSE_BYTES_MAX)
        return new CallResult.Refused("the list of lock waits exceeds " + CallLimits.RESPONSE_BYTES_MAX + " bytes");
      if (bytes > room) return new CallResult.NeedsRoom(bytes);
      response.bytes(entries, entry);
    }
    return CallResult.of(response);
  }

  private ProtoWriter detect(WaitGraph.Wait wait, long nowMillis) {
    List<WaitGraph.Wait> others = graph.add(wait, nowMillis);
    if (others.isEmpty()) return new ProtoWriter();
    WaitGraph.Wait forOurs = others.getLast();
    ProtoWriter deadlock = new ProtoWriter().number(1, wait.holder()).bytes(2, wait.key().array())
        .number(3, forOurs.keyHash()).bytes(5, forOurs.key().array());
    for (WaitGraph.Wait each : others) deadlock.message(4, each.entry());
    return new ProtoWriter().message(DEADLOCK, deadlock.message(4, wait.entry()));
  }

  /** One call, on its client's loop. */
  private final class Locking {
    private final RegionSender sender;
    private final Loop loop;
    private final AddressedCall call;
    private final Consumer<CallResult> done;
    private final long beganNanos;
    /** The wait that is under way; null: none. */
    private WaitHandle waiting;
    private Loop.Cancellable deadline;

    Locking(RegionSender sender, AddressedCall call, Consumer<CallResult> done) {
      this.sender = sender;
      this.loop = sender.environment().loop();
      this.call = call;
      this.done = done;
      this.beganNanos = loop.nanoTime();
    }

    void attempt(AddressedCall sent) {
      sender.send(sent, result -> {
        ProtoMessage lock = KeyErrors.lockIn(result);
        if (lock == null) done.accept(result);
        else await(result, lock);
      });
    }

    private void await(CallResult locked, ProtoMessage lock) {
      PessimisticLockCall request = new PessimisticLockCall(call.request());
      long waitedMillis = TimeUnit.NANOSECONDS.toMillis(loop.nanoTime() - beganNanos);
      if (request.waitMillis() <= waitedMillis) {
        done.accept(locked);
        return;
      }
      ProtoWriter entry = new WaitGraph.Wait(request.startTs(), lock.number(LockInfo.START_TS),
          Bytes.of(lock.bytes(LockInfo.KEY)), Bytes.of(request.tag())).entry();
      WaitHandle own = sender.await(call.with(AWAIT, entry), () -> {
        // If this is lost, the wait expires.
        if (!request.isFirstLock()) sender.send(AddressedCall.at(TxnRows.safePoints(), endWait, entry), _ -> {});
        if (waiting == null) return;
        waiting = null;
        current.remove(this);
        deadline.cancel();
        attempt(call.with(call.method(),
            new ProtoWriter().fieldsOf(call.request()).bytes(PessimisticLockCall.AWAITED_KEY,
                lock.bytes(LockInfo.KEY))));
      });
      waiting = own;
      current.put(this, entry.toByteArray());
      deadline = loop.schedule(request.waitMillis() - waitedMillis, () -> {
        if (own.equals(waiting)) giveUp(locked);
      });
      if (request.isFirstLock()) return;
      // If this fails, the client's next call finds the deadlock.
      sender.send(AddressedCall.at(TxnRows.safePoints(), beginWait, entry), result -> {
        ProtoMessage found = result.message();
        if (own.equals(waiting) && found != null && found.has(DEADLOCK))
          giveUp(request.failure(new ProtoWriter().bytes(KeyErrors.DEADLOCK, found.bytes(DEADLOCK))));
      });
    }

    private void giveUp(CallResult result) {
      WaitHandle ended = waiting;
      waiting = null;
      deadline.cancel();
      current.remove(this);
      sender.withdraw(ended);
      done.accept(result);
    }
  }

  /** Waits at the leader while the holder has the key. */
  private static final class Unlock implements RegionCall {
    private final long holder;
    private final byte[] row;
    private final Waiter place;

    Unlock(WaitGraph.Wait wait) {
      holder = wait.holder();
      row = TxnRows.lock(TxnRows.KEYS.place(wait.key().array()));
      place = new Waiter(holder, true, 0);
    }

    @Override
    public Mode mode() { return Mode.READ; }

    @Override
    public boolean isBounded() { return true; }

    @Override
    public void rows(Consumer<byte[]> each) { each.accept(row); }

    @Override
    public Waiter waiter() { return place; }

    @Override
    public ProtoWriter run(Tx tx, KeyRange bounds) {
      KeyLock lock = KeyLock.decode(tx.get(row));
      if (lock != null && lock.startTs() == holder) tx.execution().await(place, List.of(row));
      return new ProtoWriter();
    }
  }
}
