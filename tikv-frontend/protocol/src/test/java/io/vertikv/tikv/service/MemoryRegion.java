package io.vertikv.tikv.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.DiskSpace;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.wire.OperationReader;
import io.vertikv.txn.route.wire.PortableOperation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.tikv.kvproto.Tikvpb;
import org.tikv.shade.com.google.protobuf.Descriptors;
import org.tikv.shade.com.google.protobuf.DynamicMessage;
import org.tikv.shade.com.google.protobuf.TextFormat;

/**
 * One region in memory and virtual time, to which each call travels as bytes. Requests and responses are in protobuf's text format, by the
 * definitions of TiKV's Java client, with single quotes. Fields that are newer than that client appear under their numbers.
 */
final class MemoryRegion implements RegionGateway {
  final VirtualRegionLoop loop = new VirtualRegionLoop();
  final MapTx tx = new MapTx();
  final TikvCalls calls;
  /** Gives the failure of the next operation, or null to run it. */
  Supplier<RegionFailure> failures = () -> null;
  /** The disk of the leader, to which the calls are forwarded. */
  DiskSpace leaderDisk = _ -> null;
  int operations;
  /** The region's time stands still until the clock has reached this. */
  long leastMillis;
  /** How far the node's clock is ahead of the oracle's. */
  long clockAheadMillis;
  int longOperations;
  private final OperationReader reader;
  private final List<Runnable> waiting = new ArrayList<>();
  private long lastTs;

  MemoryRegion() {
    RouteCache routes = new RouteCache();
    routes.put(List.of(new RegionRoute(1, KeyRange.ALL, RegionEpoch.FIRST, 1, List.of(1L))));
    TikvMethods methods = new TikvMethods(loop::nanoTime);
    reader = methods.reader(null, marked -> leaderDisk.lacking(marked));
    calls = new TikvCalls(methods, new RegionSender(new RegionSender.Environment(loop, this, routes, (_, _) -> {},
        told -> loop.execute(() -> told.accept(now())), ClusterVersion.newest(), _ -> null), new AtomicLong()),
        _ -> false);
  }

  long now() {
    lastTs = Math.max(lastTs + 1, Timestamps.of(loop.wallMillis() - clockAheadMillis, 0));
    return lastTs;
  }

  @Override
  public void submit(RegionOperation operation) {
    loop.execute(() -> {
      operations++;
      if (operation.is(OperationTrait.MAY_RUN_LONG)) longOperations++;
      RegionFailure failure = failures.get();
      if (failure == null) failure = reader.refusal(operation);
      if (failure != null) {
        operation.failed(failure);
        return;
      }
      run(operation);
      operation.completed();
      List<Runnable> woken = List.copyOf(waiting);
      waiting.clear();
      woken.forEach(Runnable::run);
    });
  }

  private void run(RegionOperation operation) {
    ByteWriter sent = new ByteWriter();
    ((PortableOperation) operation).writeTo(sent);
    RegionOperation received = reader.read(new ByteReader(sent.toByteArray()));
    tx.clock(Math.max(leastMillis, loop.wallMillis()));
    received.run(tx);
    tx.commit();
    operation.codec().recall(received.codec().outcome());
  }

  @Override
  public WaitHandle await(WaitingOperation operation) {
    Wait wait = new Wait(operation);
    wait.run();
    return wait;
  }

  private final class Wait implements WaitHandle, Runnable {
    private final WaitingOperation operation;

    Wait(WaitingOperation operation) { this.operation = operation; }

    @Override
    public void run() {
      MemoryRegion.this.run(operation);
      if (tx.awaits()) waiting.add(this);
      else operation.completed();
    }

    @Override
    public void withdraw() { if (waiting.remove(this)) operation.completed(); }

    @Override
    public RequestId name() { return null; }
  }

  @Override
  public void flush() {}

  static Descriptors.MethodDescriptor definition(String method) {
    return Tikvpb.getDescriptor().findServiceByName("Tikv").findMethodByName(method);
  }

  static ProtoWriter request(String method, String text) {
    DynamicMessage.Builder request = DynamicMessage.newBuilder(definition(method).getInputType());
    String context = "context { region_id: 1 region_epoch { version: 1 } ";
    try {
      TextFormat.merge(text.startsWith("context {") ? text.replace("context {", context) : context + "} " + text,
          request);
    } catch (IOException wrong) {
      throw new UncheckedIOException(wrong);
    }
    return new ProtoWriter().fieldsOf(ProtoMessage.of(request.build().toByteArray()));
  }

  /** Returns where the response will be. */
  List<String> begin(String method, ProtoWriter request) {
    List<String> responses = new ArrayList<>();
    calls.call(TikvApi.TXN,
        calls.methods(TikvApi.TXN).stream().filter(each -> each.name().equals(method)).findAny().orElseThrow(),
        request.toMessage(), result -> responses.add(text(method, result)));
    loop.elapse(0);
    return responses;
  }

  static String text(String method, CallResult result) {
    if (!(result instanceof CallResult.Answered(byte[] response))) return result.toString();
    try {
      return TextFormat.shortDebugString(DynamicMessage.parseFrom(definition(method).getOutputType(), response))
          .replace('"', '\'');
    } catch (IOException wrong) {
      throw new UncheckedIOException(wrong);
    }
  }

  String call(String method, ProtoWriter request) {
    List<String> responses = begin(method, request);
    loop.until(() -> !responses.isEmpty());
    assertEquals(1, responses.size());
    return responses.getFirst();
  }

  String call(String method, String request) { return call(method, request(method, request)); }

  String get(String key, long ts) { return call("KvGet", "key: '" + key + "' version: " + Long.toUnsignedString(ts)); }

  /** The value is the start timestamp. */
  String prewrite(String key, String primary, long startTs, String more) {
    return call("KvPrewrite",
        "mutations { key: '%s' value: '%d' } primary_lock: '%s' start_version: %d %s".formatted(key, startTs,
            primary, startTs, more));
  }

  String commit(String key, long startTs, long commitTs) {
    return call("KvCommit", "keys: '%s' start_version: %d commit_version: %d".formatted(key, startTs, commitTs));
  }

  String rollBack(String key, long startTs) {
    return call("KvBatchRollback", "keys: '" + key + "' start_version: " + startTs);
  }

  /** Commits one after the start. */
  void write(String op, String key, long startTs) {
    assertEquals("", call("KvPrewrite",
        "mutations { op: %s key: '%s' value: '%d' } primary_lock: '%s' start_version: %d".formatted(op, key, startTs,
            key, startTs)));
    assertEquals("", commit(key, startTs, startTs + 1));
  }

  static ProtoWriter lockRequest(String key, long startTs, String more) {
    return request("KvPessimisticLock",
        "mutations { op: PessimisticLock key: '%s' } primary_lock: '%s' start_version: %d for_update_ts: %d %s"
            .formatted(key, key, startTs, startTs, more));
  }

  String lock(String key, long startTs, String more) {
    return call("KvPessimisticLock", lockRequest(key, startTs, more));
  }

  String locks() { return call("KvScanLock", "max_version: " + Long.MAX_VALUE); }

  static void assertHas(String part, String response) { assertTrue(response.contains(part), response); }
}
