package io.vertikv.client.lock;

import io.vertikv.client.Reply;
import io.vertx.core.Future;
import java.util.List;

/** What the owners of locks need of their host: a way to the cluster, and time. Any thread may call, and no call blocks. */
public interface LockLink {
  /** @param arguments of SQL.LOGIN */
  Future<Reply> ask(List<String> arguments);

  void after(long millis, Runnable task);

  /** A monotonic clock. */
  long nanoTime();
}
