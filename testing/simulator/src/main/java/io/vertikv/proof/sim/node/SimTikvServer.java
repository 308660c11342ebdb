package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.FastLoop;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.store.admission.AdmissionGate;
import io.vertikv.store.admission.AdmissionPolicy;
import io.vertikv.store.admission.AdmissionTicket;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.Feature;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.etcd.EtcdSender;
import io.vertikv.tikv.gc.TxnCollector;
import io.vertikv.tikv.resolved.ResolvedTimestamp;
import io.vertikv.tikv.service.CallGate;
import io.vertikv.tikv.service.TikvCalls;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The TiKV ports of one incarnation of a store, without gRPC, and its collector. They share the loop of its front end. */
final class SimTikvServer {
  private static final int CONNECTIONS = 3;

  /** A call that needs admission. */
  private record GatedCall(int weight, Consumer<AdmissionTicket> begin) implements AdmissionGate.Work {
    @Override
    public void admitted(AdmissionTicket ticket) { begin.accept(ticket); }
  }

  final SimTikvPort.EtcdNode etcd;
  /** Calls take them in turns. */
  private final List<CallGate.Lines> connections;
  private final SimLoop loop;
  private final TikvCalls calls;
  private final ResolvedTimestamp resolved;
  /** For each open call, what tells its client that the connection has broken. */
  private final Set<Runnable> open = new LinkedHashSet<>();
  /** Null: none runs. */
  private TxnCollector collector;
  private long lastResolvedTs;
  private int gatedCalls;

  SimTikvServer(SimLoop loop, TikvCalls calls, ResolvedTimestamp resolved, AdmissionPolicy admission) {
    CallGate gate = new CallGate(loop, admission);
    connections = Stream.generate(() -> gate.new Lines(null)).limit(CONNECTIONS).toList();
    this.loop = loop;
    this.resolved = resolved;
    this.calls = calls;
    RegionSender.Environment node = calls.sender().environment();
    Loop fast = new FastLoop(loop, SimTikvPort.ETCD_SPEED);
    RegionSender sender = new RegionSender(new RegionSender.Environment(fast, node.regions(), node.routes(),
        node.lookup(), node.timestamps(), node.version(), node.disk()), new AtomicLong());
    etcd = new SimTikvPort.EtcdNode(new EtcdSender(sender, 0, 0), fast);
  }

  /** @param lifeMillis 0 stops the collector */
  void collect(long lifeMillis) {
    loop.execute(() -> {
      if (collector != null) collector.stop();
      collector = lifeMillis == 0 ? null : new TxnCollector(calls.sender(), lifeMillis);
      if (collector != null) collector.start();
    });
  }

  /** @param reply gets null if the connection breaks, and perhaps the result later */
  <T> void serve(BiConsumer<TikvCalls, Consumer<T>> call, Consumer<T> reply) {
    Runnable broken = () -> reply.accept(null);
    open.add(broken);
    loop.execute(() -> call.accept(calls, result -> {
      loop.expectInLoop();
      SimViolation.check(open.remove(broken), "a TiKV call has ended twice");
      reply.accept(result);
    }));
  }

  /** On the loop. Makes the call once it is admitted, as a gRPC connection does. */
  void admit(String method, byte[] request, Consumer<Consumer<CallResult>> call, Consumer<CallResult> reply) {
    AdmissionGate.Line line = connections.get(gatedCalls++ % CONNECTIONS).of(method, request);
    if (line == null) call.accept(reply);
    else
      line.add(new GatedCall(CallGate.weightOf(request), ticket -> call.accept(result -> {
        ticket.finish();
        reply.accept(result);
      })));
  }

  /** On the loop. */
  void pollResolved(Consumer<Long> reply) {
    resolved.poll(ts -> {
      SimViolation.check(ts >= lastResolvedTs, "the resolved timestamp has fallen from %s to %s", lastResolvedTs, ts);
      lastResolvedTs = ts;
      reply.accept(ts);
    });
  }

  boolean supports(Feature feature) { return calls.sender().environment().version().supports(feature); }

  long safePoint() { return collector == null ? 0 : collector.safePoint(); }

  /** The calls go on. */
  void breakConnections() { open.forEach(Runnable::run); }
}
