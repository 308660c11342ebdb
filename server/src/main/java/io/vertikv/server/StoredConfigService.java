package io.vertikv.server;

import io.vertikv.resp.shared.SharedRecord;
import io.vertikv.resp.shared.StoredConfig;
import io.vertikv.server.node.Service;
import io.vertikv.server.store.StoreService;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/** Reads the stored directives before the first client comes. A node without a majority starts anyway, and reads them later. */
final class StoredConfigService implements Service {
  private static final long PATIENCE_MILLIS = 1_000;

  private final SharedRecord<StoredConfig> record;
  private final StoreService store;

  StoredConfigService(SharedRecord<StoredConfig> record, StoreService store) {
    this.record = record;
    this.store = store;
  }

  @Override
  public String name() { return "stored configuration"; }

  @Override
  public Future<?> start() {
    Promise<Void> started = Promise.promise();
    store.loop().execute(() -> {
      record.start(started::tryComplete);
      if (!store.isAlone()) store.loop().schedule(PATIENCE_MILLIS, started::tryComplete);
    });
    return started.future();
  }

  @Override
  public Future<?> stop() {
    store.loop().execute(record::stop);
    return Future.succeededFuture();
  }
}
