package io.vertikv.resp.feed.store;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a request until a region that this store leads commits anything after a timestamp. The answer only says when a survey is worth
 * its cost, so a wrong or lost one delays a consumer and loses nothing.
 *
 * <pre>
 * request   kind u8 = FEED_WATCH | version u8 = 1 | after ts u64
 * answer    version u8 = 1 | committed u8: 0 if the time is over
 * </pre>
 */
public final class WatchServer implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(WatchServer.class);
  static final long HOLD_MILLIS = 5_000;
  /** Further requests are answered at once, so their consumers poll. */
  private static final int HELD_MAX = 8192;
  private static final int VERSION = 1;

  private final Loop home;
  private final Transport transport;
  private final List<LoopFeed> loops;
  private final AtomicInteger held = new AtomicInteger();

  /** @param transport of the home loop, on which other stores' requests arrive */
  public WatchServer(Loop home, Transport transport, List<LoopFeed> loops) {
    this.home = home;
    this.transport = transport;
    this.loops = loops;
  }

  static byte[] request(long afterTs) {
    return new ByteWriter().u8(RequestKind.FEED_WATCH.code()).u8(VERSION).u64(afterTs).toByteArray();
  }

  static byte[] answer(boolean committed) { return new ByteWriter().u8(VERSION).u8(committed ? 1 : 0).toByteArray(); }

  /** @throws MalformedBytes if the payload is no answer */
  static boolean hasCommitted(byte[] answer) {
    ByteReader in = new ByteReader(answer);
    in.expectVersion(VERSION, "the answer to a watch for commits");
    boolean committed = in.u8() != 0;
    in.expectEnd();
    return committed;
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    long afterTs;
    try {
      ByteReader in = new ByteReader(payload);
      in.u8();
      in.expectVersion(VERSION, "a watch for commits");
      afterTs = in.u64();
      in.expectEnd();
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a watch for commits that cannot be decoded: {}", fromStore, malformed.getMessage());
      return;
    }
    watch(afterTs, home, committed -> {
      answer.accept(answer(committed));
      transport.flush();
    });
  }

  /** On the caller's loop. @param then runs there later, once */
  void watch(long afterTs, Loop caller, Consumer<Boolean> then) {
    if (held.incrementAndGet() > HELD_MAX) {
      held.decrementAndGet();
      caller.execute(() -> then.accept(true));
      return;
    }
    Held watch = new Held(caller, then);
    for (LoopFeed each : loops) each.loop().execute(() -> each.watch(afterTs, watch));
  }

  private final class Held implements Runnable {
    private final Loop caller;
    private final Consumer<Boolean> then;
    private final Loop.Cancellable timer;
    private boolean over;

    Held(Loop caller, Consumer<Boolean> then) {
      this.caller = caller;
      this.then = then;
      timer = caller.schedule(HOLD_MILLIS, () -> end(false));
    }

    /** On the loop of a region that has committed. */
    @Override
    public void run() { caller.execute(() -> end(true)); }

    private void end(boolean committed) {
      if (over) return;
      over = true;
      timer.cancel();
      held.decrementAndGet();
      for (LoopFeed each : loops) each.loop().execute(() -> each.unwatch(this));
      then.accept(committed);
    }
  }
}
