package io.vertikv.server;

import io.vertikv.resp.eval.Scripts;
import io.vertikv.server.node.Service;
import io.vertx.core.Future;

/** Stands between the data and the clients: when no client waits any more, no script that does not end may hold up the data's stop. */
record RunningScripts(Scripts scripts) implements Service {
  @Override
  public String name() { return "running scripts"; }

  @Override
  public Future<?> start() { return Future.succeededFuture(); }

  @Override
  public Future<?> stop() {
    scripts.stop();
    return Future.succeededFuture();
  }
}
