package io.vertikv.txn.route;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Asks stores to bring to their disks what their logs have acknowledged: without {@code sync = always} it may not be there yet. For one loop.
 *
 * <pre>
 * request   kind u8 = SYNCED | version u8 = 1
 * answer    version u8 = 1 | synced u8: 1 it is, 0 it is not
 * </pre>
 */
public final class StoreSyncs {
  private static final int VERSION = 1;
  /** Of a disk that takes longer others may say more. */
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** This store's log. */
  public interface Disk {
    /** @param told once, on the loop: true when all that was acknowledged is on the disk; false: that will not be said */
    void whenSynced(Loop loop, Consumer<Boolean> told);
  }

  private final Loop loop;
  private final StoreRequests requests;
  private final long self;
  private final Disk disk;

  /** @param transport of the same loop */
  public StoreSyncs(Loop loop, Transport transport, long self, Disk disk) {
    this.loop = loop;
    requests = StoreRequests.within(ANSWER_NANOS, loop, transport);
    this.self = self;
    this.disk = disk;
  }

  /** Answers other stores; their requests come on this loop. */
  public static RequestDispatcher.RequestHandler handler(Loop loop, Transport transport, Disk disk) {
    return (fromStore, payload, answer) -> disk.whenSynced(loop, synced -> {
      answer.accept(new ByteWriter().u8(VERSION).u8(synced ? 1 : 0).toByteArray());
      transport.flush();
    });
  }

  /** @param told once, later: false when it is not known */
  void ask(long store, Consumer<Boolean> told) {
    if (store == self) {
      disk.whenSynced(loop, told);
      return;
    }
    byte[] question = new ByteWriter().u8(RequestKind.SYNCED.code()).u8(VERSION).toByteArray();
    requests.ask(store, question, StoreSyncs::decode).start(told, _ -> told.accept(false));
  }

  private static boolean decode(byte[] answer) {
    ByteReader in = new ByteReader(answer);
    int version = in.u8();
    if (version != VERSION) throw new MalformedBytes("an answer of version " + version);
    boolean synced = in.u8() == 1;
    in.expectEnd();
    return synced;
  }
}
