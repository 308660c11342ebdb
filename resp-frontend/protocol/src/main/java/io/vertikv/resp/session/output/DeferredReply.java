package io.vertikv.resp.session.output;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.loop.Loop;
import java.util.function.Consumer;

/** An {@link ReplyPromise} and the one who waits for it; either may come first. */
public final class DeferredReply implements ReplyPromise {
  private RespReply early;
  private Consumer<RespReply> then;
  private Consumer<RespReply> observer = _ -> {};
  private boolean given;
  private boolean works;
  private long workBeganNanos;

  public void beginWork(Loop loop) {
    works = true;
    workBeganNanos = loop.nanoTime();
  }

  /** Since {@link #beginWork}; 0 for a command that only waits. */
  public long workNanos(Loop loop) {
    return works ? loop.nanoTime() - workBeganNanos : 0;
  }

  @Override
  public void reply(RespReply reply) {
    if (given) throw new IllegalStateException("a command was answered twice");
    given = true;
    observer.accept(reply);
    if (then == null) early = reply;
    else then.accept(reply);
  }

  /** The observer gets the reply first. Call it at most once, and before {@link #then}. */
  public void observe(Consumer<RespReply> observer) {
    this.observer = observer;
    if (given) observer.accept(early);
  }

  public void then(Consumer<RespReply> then) {
    this.then = then;
    if (given) then.accept(early);
  }
}
