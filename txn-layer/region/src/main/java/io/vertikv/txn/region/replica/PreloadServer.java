package io.vertikv.txn.region.replica;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a follower load its region's rows when the leader asks for that, and answers when it has ended; see {@link PreloadedTransfers}. One for
 * each loop.
 *
 * <pre>
 * request  kind u8 = PRELOAD | version u8 = 1 | region u64
 * answer   version u8 = 1
 * </pre>
 */
public final class PreloadServer implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(PreloadServer.class);
  private static final int VERSION = 1;

  private final Transport transport;
  private final LongFunction<RegionHost.Hosted> replicas;

  /** @param replicas by region; null: it is not on this loop */
  public PreloadServer(Transport transport, LongFunction<RegionHost.Hosted> replicas) {
    this.transport = transport;
    this.replicas = replicas;
  }

  static byte[] request(long region) {
    return new ByteWriter().u8(RequestKind.PRELOAD.code()).u8(VERSION).u64(region).toByteArray();
  }

  @Override
  public long groupOf(byte[] payload) {
    ByteReader in = new ByteReader(payload);
    in.u8();
    in.expectVersion(VERSION, "preload request");
    long region = in.u64();
    in.expectEnd();
    return region;
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    RegionHost.Hosted replica;
    try {
      replica = replicas.apply(groupOf(payload));
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent a preload request that cannot be decoded: {}", fromStore, malformed.getMessage());
      return;
    }
    Runnable done = () -> {
      answer.accept(new byte[]{VERSION});
      transport.flush();
    };
    if (replica == null) done.run();
    else replica.guard().run(() -> replica.executor().preload(done));
  }
}
