package io.vertikv.store.rpc;

import io.vertikv.store.loop.Loop;

/**
 * A store's timestamp loop, which runs no client, script, region or scheduler, and its one connection to the timestamp loop of another store. A
 * store of an earlier release takes that connection on an ordinary loop. Used only on the timestamp loop, except where a method says otherwise.
 */
public interface TimestampLink {
  /** Any thread. */
  Loop loop();

  /** For requests to the store of {@link #connectTo}. Any thread may get it. */
  Transport transport();

  /** Keeps a connection with this store from now on, and ends the one before. */
  void connectTo(long store);

  /** Whether the connection is open, and leads to this store. */
  boolean reaches(long store);

  /** Sets the handler of the requests for timestamps that other stores' timestamp loops send. Before the start. */
  void answerWith(RequestDispatcher.RequestHandler handler);
}
