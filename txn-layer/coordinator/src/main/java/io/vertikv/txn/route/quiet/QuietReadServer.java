package io.vertikv.txn.route.quiet;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.direct.DirectReader;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.Replicas;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers a {@link QuietReadRequest} at once, from the rows that this store's leaders have in memory, whichever loops run them. It waits for
 * nothing and loads nothing. For one loop.
 */
public final class QuietReadServer implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(QuietReadServer.class);
  /** The values of one answer. A part that would exceed them is left out. */
  public static final int BYTES_MAX = 1 << 20;

  private final Loop loop;
  private final Transport transport;
  private final Replicas replicas;
  private final DirectReader reader;

  /** @param transport of the loop, as is the reader */
  public QuietReadServer(Loop loop, Transport transport, Replicas replicas, DirectReader reader) {
    this.loop = loop;
    this.transport = transport;
    this.replicas = replicas;
    this.reader = reader;
  }

  /** Any loop could answer. The loop of the first region spreads the work over all of them. */
  @Override
  public long groupOf(byte[] payload) { return QuietReadRequest.firstRegion(payload); }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    QuietReadResponse response = QuietReadResponse.NOTHING;
    try {
      response = read(QuietReadRequest.decode(payload));
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a read of quiet regions that cannot be decoded: {}", fromStore, malformed.getMessage());
    }
    answer.accept(response.encode());
    transport.flush();
  }

  QuietReadResponse read(QuietReadRequest request) {
    List<QuietReadResponse.Part> parts = new ArrayList<>(request.parts().size());
    long beganNanos = loop.nanoTime();
    long bytesLeft = BYTES_MAX;
    for (int i = 0; i < request.parts().size(); i++) {
      QuietReadRequest.Part part = request.parts().get(i);
      LocalReplica replica = replicas.find(part.region());
      if (replica == null || replica.rows() == null) continue;
      DirectReader.Copy copy = reader.readRows(replica.rows(), part.keys(), request.settings(), beganNanos, bytesLeft);
      if (copy == null) continue;
      bytesLeft -= copy.valueBytes();
      parts.add(new QuietReadResponse.Part(i, copy.rows()));
    }
    return new QuietReadResponse(parts);
  }
}
