package io.vertikv.sql.store;

import io.vertikv.client.Reply;
import io.vertikv.client.lock.LockLink;
import io.vertikv.sql.storage.Storage;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.LongSupplier;

/** How the locks of one session reach the cluster. */
record SessionLink(Storage storage, ThreadScheduler scheduler, LongSupplier nanos) implements LockLink {
  @Override
  public Future<Reply> ask(List<String> arguments) { return storage.lockRequest(arguments); }

  @Override
  public void after(long millis, Runnable task) { scheduler.after(millis, task); }

  @Override
  public long nanoTime() { return nanos.getAsLong(); }
}
