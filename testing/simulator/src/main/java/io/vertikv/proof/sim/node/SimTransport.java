package io.vertikv.proof.sim.node;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.ledger.Votes;
import io.vertikv.raft.message.TimeoutNow;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.rpc.codec.MessageCodec;
import io.vertikv.store.rpc.codec.WireReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** One incarnation's way to other stores, over the simulated network: a frame a turn and store. */
final class SimTransport implements Transport {
  private static final int FRAME_MESSAGES_MAX = 1024;
  private static final int BREAK_MILLIS = 3;
  /** So long a connection lasts for those who rely on it alone: single messages are lost here without its end. */
  private static final int CONNECTION_MILLIS = 2_000;

  private final SimStore owner;
  private final long self;
  private final SimLoop loop;
  private final SimNetwork network;
  /** The store that runs under an id right now; null when none does. */
  private final LongFunction<SimStore> stores;
  private final Votes votes;
  private final CostCounter costs;
  private final Map<Long, List<GroupMessage>> queued = new TreeMap<>();
  private final Map<Long, List<Pending>> asked = new TreeMap<>();
  private final Map<Long, Connection> connections = new TreeMap<>();

  SimTransport(SimStore owner, SimLoop loop, SimCluster cluster) {
    this.owner = owner;
    self = owner.id();
    this.loop = loop;
    network = cluster.network();
    stores = cluster::store;
    votes = cluster.votes();
    costs = cluster.costs();
  }

  @Override
  public void send(long store, GroupMessage message) {
    loop.expectInLoop();
    votes.sent(message);
    owner.touch(message.group());
    if (message.message() instanceof TimeoutNow && network.dropsHandOversFrom(self)) return;
    List<GroupMessage> frame = queued.computeIfAbsent(store, absent -> new ArrayList<>());
    if (frame.size() < FRAME_MESSAGES_MAX) frame.add(message);
  }

  @Override
  public void flush() {
    loop.expectInLoop();
    queued.forEach((store, messages) -> {
      ByteBuf frame = encode(messages);
      loop.cpu().spendOnSocket(CpuCost.SOCKET_WRITE, messages.size(), frame.writerIndex());
      network.send(self, store, () -> {
        SimStore there = stores.apply(store);
        if (there == null) return;
        costs.arrived(messages, frame.writerIndex());
        there.received(self, decode(frame));
      });
    });
    queued.clear();
  }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    loop.expectInLoop();
    // Who is still down will stay so, and every link has noticed: it takes nothing.
    if (network.isCalm() && stores.apply(store) == null || network.isDown(self, store)) {
      loop.execute(() -> reply.failed(RequestFailure.NOT_SENT));
      return;
    }
    Pending pending = new Pending(reply, stores.apply(store));
    List<Pending> waiting = asked.computeIfAbsent(store, absent -> new ArrayList<>());
    waiting.removeIf(Pending::over);
    waiting.add(pending);
    if (deadlineNanos == NO_DEADLINE) {
      pending.timer = loop.schedule(CONNECTION_MILLIS, () -> pending.fail(RequestFailure.LOST));
    } else {
      long millis = Math.max(1, (deadlineNanos - loop.nanoTime()) / SimScheduler.MILLI);
      pending.timer = loop.schedule(millis, () -> pending.fail(RequestFailure.DEADLINE));
    }
    Connection connection = connections.computeIfAbsent(store, absent -> new Connection(store));
    connection.carry(pending);
    loop.cpu().spendOnSocket(CpuCost.SOCKET_WRITE, 1, payload.length);
    connection.send(pending, self, store, () -> {
      SimStore there = stores.apply(store);
      // A connection ends with the life of the store, which may run an earlier program in its next one.
      if (there == null || there != pending.life) return;
      TrafficKind kind = TrafficKind.ofRequest(payload);
      costs.arrived(kind, payload.length);
      there.asked(self, payload, answer -> {
        there.cpu().spendOnSocket(CpuCost.SOCKET_WRITE, 1, answer.length);
        connection.send(pending, store, self, () -> {
          costs.arrived(kind, answer.length);
          loop.receive(1, answer.length, () -> pending.answer(answer));
        });
      });
    });
  }

  /**
   * To one store. Where clients send pipelines it is one as TCP makes them: what is lost takes all with it that would come behind it, and a new
   * connection begins only when this end has noticed and given up all that was asked. Elsewhere single messages are lost, which is more than anybody has to bear.
   */
  private final class Connection {
    private final long other;
    private final List<Pending> carried = new ArrayList<>();
    private boolean broken;

    Connection(long other) { this.other = other; }

    void carry(Pending request) {
      carried.removeIf(Pending::over);
      carried.add(request);
    }

    void send(Pending request, long from, long to, Runnable arrive) {
      if (broken) return;
      network.sendOnce(from, to, () -> {
        if (!broken) arrive.run();
      }, () -> lost(request));
    }

    private void lost(Pending request) {
      request.dropped = true;
      if (broken || !network.losesConnections()) return;
      broken = true;
      // An answer is lost on the loop of the other store.
      loop.execute(() -> loop.schedule(BREAK_MILLIS, () -> {
        connections.remove(other, this);
        for (Pending each : List.copyOf(carried)) each.fail(RequestFailure.LOST);
      }));
    }
  }

  /** The connection to the store broke: what was asked on it has no answer. */
  void disconnected(long store) {
    List<Pending> lost = asked.remove(store);
    if (lost != null) for (Pending each : lost) each.fail(RequestFailure.LOST);
  }

  /** The same, and the frames that were under way on it are lost. */
  void close(long store) {
    Connection connection = connections.remove(store);
    if (connection != null) connection.broken = true;
    disconnected(store);
  }

  /**
   * Fails the requests that a fault has left without an answer: a message was lost, or the store's process has ended unnoticed. A real link
   * notices both within seconds, but here only the request's deadline would. A request that a running store keeps waiting stays.
   */
  void failUnanswerable() {
    List<Pending> unanswerable = new ArrayList<>();
    asked.forEach((store, requests) -> requests.stream()
        .filter(each -> each.dropped || each.life == null || each.life != stores.apply(store))
        .forEach(unanswerable::add));
    for (Pending each : unanswerable) each.fail(RequestFailure.LOST);
  }

  /** As on the wire, so that nobody shares an object, and the codec is under test. */
  private static ByteBuf encode(List<GroupMessage> messages) {
    ByteBuf frame = Unpooled.buffer();
    for (GroupMessage message : messages) {
      MessageCodec.write(frame, message, MessageCodec.sizeBytes(message));
    }
    return frame;
  }

  private static List<GroupMessage> decode(ByteBuf frame) {
    WireReader in = new WireReader().over(frame, 0, frame.writerIndex());
    List<GroupMessage> messages = new ArrayList<>();
    while (in.remaining() > 0) messages.add(MessageCodec.read(in));
    return messages;
  }

  /** An answer or a failure, whichever comes first. */
  private static final class Pending {
    /** The process that was asked; null: the store was down. */
    private final SimStore life;
    private ReplyTarget target;
    /** The network has lost the request or its answer. */
    private boolean dropped;
    /** Cancelled at the end, or each answered request would cost the run another turn. */
    private Loop.Cancellable timer;

    Pending(ReplyTarget target, SimStore life) {
      this.target = target;
      this.life = life;
    }

    boolean over() { return target == null; }

    void answer(byte[] payload) {
      ReplyTarget waiting = take();
      if (waiting != null) waiting.answered(payload);
    }

    void fail(RequestFailure failure) {
      ReplyTarget waiting = take();
      if (waiting != null) waiting.failed(failure);
    }

    private ReplyTarget take() {
      ReplyTarget waiting = target;
      target = null;
      timer.cancel();
      return waiting;
    }
  }
}
