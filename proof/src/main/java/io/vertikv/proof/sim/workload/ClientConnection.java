package io.vertikv.proof.sim.workload;

import io.vertikv.proof.run.WireReply;
import io.vertikv.proof.sim.node.SimConnection;

/** A client's end of one connection. It hears whole replies, as long as that is the connection that it uses. */
final class ClientConnection implements SimConnection.Peer {
  /** Who uses one connection after the other, and numbers them. */
  interface Client {
    /** False: it has left that connection. */
    boolean uses(int era);

    void heard(WireReply reply);

    /** The server has closed it, and all that it had sent has come. */
    void ended();

    void lost();
  }

  private final Client client;
  private final int era;
  private final ReplyParser parser = new ReplyParser();

  ClientConnection(Client client, int era) {
    this.client = client;
    this.era = era;
  }

  @Override
  public void received(byte[] bytes) {
    if (!client.uses(era)) return;
    parser.append(bytes);
    for (WireReply reply = parser.next(); reply != null; reply = parser.next()) client.heard(reply);
  }

  @Override
  public void ended() { if (client.uses(era)) client.ended(); }

  @Override
  public void broken() { if (client.uses(era)) client.lost(); }
}
