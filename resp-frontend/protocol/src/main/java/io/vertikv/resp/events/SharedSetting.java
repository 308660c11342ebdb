package io.vertikv.resp.events;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Latch;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What CONFIG SET notify-keyspace-events says at one store holds at all of them: the leader of a key may be any. The last one wins. A store that
 * begins anew learns it from the others; when all have, each goes by its configuration again.
 *
 * <p>Two stores that talk to each other go by the later of their settings from then on, so all come to the same one. Only for its loop, but for
 * {@link #set}.
 *
 * <pre>
 * request   kind u8 = 13 | setting
 * answer    setting: the one that holds there now
 * setting   version u8 = 1 | number u64 | store u64 | kinds u32: from the lowest bit, g$lshzxetdnKEm
 * number    the time of the CONFIG SET in ms, above any number that the node knew; 0: never set
 * </pre>
 */
public final class SharedSetting implements RequestDispatcher.RequestHandler {
  private static final int VERSION = 1;
  private static final long ANSWER_NANOS = 1_000_000_000L;

  /**
   * @param number rises with each CONFIG SET; 0: there was none, and a store's own configuration holds there
   * @param store  where it was said
   * @param kinds  see {@link io.vertikv.redis.type.EventKind}
   */
  record Setting(long number, long store, int kinds) {
    static final Setting NONE = new Setting(0, 0, 0);
    /** Of a store that has not answered. */
    static final Setting UNKNOWN = new Setting(-1, 0, 0);

    boolean isBehind(Setting other) {
      return number < other.number || number == other.number && store < other.store;
    }

    ByteWriter writeTo(ByteWriter out) { return out.u8(VERSION).u64(number).u64(store).u32(kinds); }

    static Setting readFrom(ByteReader in) {
      int version = in.u8();
      if (version != VERSION) throw new MalformedBytes("a setting of version " + version);
      Setting read = new Setting(in.u64(), in.u64(), in.u32());
      in.expectEnd();
      return read;
    }
  }

  private final KeyspaceEvents events;
  private final Loop home;
  private final Transport transport;
  private final StoreRequests requests;
  private final long self;
  private volatile Setting latest = Setting.NONE;
  /** What holds at each of the others, as far as it has answered. */
  private final Map<Long, Setting> others = new HashMap<>();

  /** @param transport of the home loop */
  public SharedSetting(KeyspaceEvents events, Loop home, Transport transport, long self) {
    this.events = events;
    this.home = home;
    this.transport = transport;
    requests = StoreRequests.within(ANSWER_NANOS, home, transport);
    this.self = self;
    events.share(this);
  }

  /** Any thread. */
  boolean isSet() { return latest.number > 0; }

  /** Somebody has set it here. @param then runs on his loop when all have heard of it who answer within a second */
  void set(int kinds, Loop caller, Runnable then) {
    home.execute(() -> {
      latest = new Setting(Math.max(home.wallMillis(), latest.number + 1), self, kinds);
      events.tellOf(kinds);
      Latch latch = new Latch(caller, then);
      for (long store : others.keySet()) {
        latch.expect();
        tell(store, latch::heard);
      }
      transport.flush();
      latch.heard();
    });
  }

  /** Now and then. @param members all other stores that understand this */
  public void look(Collection<Long> members) {
    others.keySet().retainAll(members);
    for (long store : members) {
      others.putIfAbsent(store, Setting.UNKNOWN);
      if (!latest.equals(others.get(store))) tell(store, () -> {});
    }
    transport.flush();
  }

  /** There is a new connection with the store, which may have begun anew. */
  public void connected(long store) {
    if (others.replace(store, Setting.UNKNOWN) != null) tell(store, () -> {});
    transport.flush();
  }

  /** After a failure, {@link #look} tells the store again. */
  private void tell(long store, Runnable over) {
    byte[] payload = latest.writeTo(new ByteWriter().u8(RequestKind.KEYSPACE_EVENTS.code())).toByteArray();
    requests.queue(store, payload, answer -> Setting.readFrom(new ByteReader(answer))).start(there -> {
      hear(there);
      others.replace(store, there);
      over.run();
    }, _ -> over.run());
  }

  private void hear(Setting other) {
    if (!latest.isBehind(other)) return;
    latest = other;
    events.tellOf(other.kinds);
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    hear(Setting.readFrom(new ByteReader(payload, 1, payload.length - 1)));
    answer.accept(latest.writeTo(new ByteWriter()).toByteArray());
    transport.flush();
  }
}
