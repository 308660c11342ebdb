package io.vertikv.proof.chaos.side;

import io.vertikv.proof.chaos.load.Endpoints;
import io.vertikv.proof.chaos.load.LoadSession;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.List;

/** A connection to one node, and to the next one when that is gone. For one thread; any may {@link #close} it. */
public final class RoamingSession implements AutoCloseable {
  private static final int AWAY_MILLIS = 50;

  private final Endpoints endpoints;
  private final LoadSession.Opener opener;
  private int node;
  private volatile LoadSession session;

  public RoamingSession(Endpoints endpoints, LoadSession.Opener opener, int home) {
    this.endpoints = endpoints;
    this.opener = opener;
    this.node = home % endpoints.nodes();
  }

  public int node() { return node; }

  /** False when nobody is there; then another node is next. */
  public boolean connected() throws InterruptedException {
    if (session != null) return true;
    try {
      session = opener.open(endpoints.port(node));
      return true;
    } catch (IOException nobodyThere) {
      node = endpoints.after(node);
      Thread.sleep(AWAY_MILLIS);
      return false;
    }
  }

  /** Only when {@link #connected}. After an exception nobody knows whether it has happened. */
  public WireReply ask(List<String> command) throws IOException {
    return askAll(List.of(command)).getFirst();
  }

  /** The same for a pipeline. */
  List<WireReply> askAll(List<List<String>> commands) throws IOException {
    LoadSession open = session;
    if (open == null) throw new IOException("closed");
    try {
      return open.ask(commands);
    } catch (IOException broken) {
      close();
      node = endpoints.after(node);
      throw broken;
    }
  }

  @Override
  public void close() {
    LoadSession open = session;
    session = null;
    if (open != null) open.close();
  }
}
