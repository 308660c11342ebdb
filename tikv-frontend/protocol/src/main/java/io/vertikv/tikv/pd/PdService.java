package io.vertikv.tikv.pd;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.call.TikvMethod;
import io.vertikv.tikv.etcd.EtcdSender;
import io.vertikv.tikv.gc.RangeDeletion;
import io.vertikv.tikv.gc.SafePointMethods;
import io.vertikv.tikv.grpc.PageRequest;
import io.vertikv.tikv.grpc.Rpc;
import io.vertikv.tikv.grpc.TikvRpcs;
import io.vertikv.tikv.resolved.ResolvedTimestamp;
import io.vertikv.tikv.service.TikvCalls;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** All that one port answers as PD, and the two calls of a store that concern more than one region. For the sender's loop. */
public final class PdService {
  private static final int PD_MODE = 1;
  private static final int SERVING = 1;
  private static final int GROUP_BYTES = 8;
  private static final int NOT_SERVING = 2;

  private final PdCluster cluster;
  private final RegionSender sender;
  private final PdHeaders headers;
  private final PdRegions regions;
  private final RoutedStores routedStores;
  private final EtcdService etcd;
  private final PdKeys pdKeys;
  private final SplitQueue splits;
  private final TsoQueue timestamps;
  private final ResolvedTimestamp resolved;

  public PdService(TikvApi api, PdCluster cluster, RegionSender sender, ResolvedTimestamp resolved) {
    this.cluster = cluster;
    this.sender = sender;
    headers = new PdHeaders(cluster.view().cluster());
    regions = new PdRegions(api, sender.environment().routes(), cluster, headers, new RegionBuckets(sender));
    routedStores = new RoutedStores(regions.routes());
    pdKeys = new PdKeys(headers, sender, new EtcdSender(sender, cluster.view().cluster(), cluster.view().self()));
    etcd = new EtcdService(api, cluster, pdKeys, pdKeys.etcd());
    splits = new SplitQueue(regions, sender.environment().loop());
    timestamps = new TsoQueue(sender.environment().loop(), cluster);
    this.resolved = resolved;
  }

  public List<Rpc> rpcs() {
    // As in PD, the first two answer any client, which learns the cluster's id from them.
    List<Rpc> all = new ArrayList<>(List.of(Rpc.atOnce(PdHeaders.SERVICE, "GetMembers", _ -> members()),
        Rpc.atOnce(PdHeaders.SERVICE, "GetClusterInfo", _ -> headers.response().item(2, PD_MODE)),
        headers.rpc("Tso", this::tso),
        headers.atOnce("IsBootstrapped", _ -> headers.response().flag(2, true)),
        headers.atOnce("GetStore", request -> store(request.number(2))),
        headers.atOnce("GetAllStores", _ -> stores())));
    all.addAll(regions.rpcs());
    all.add(Rpc.atOnce("grpc.health.v1.Health", "Check",
        _ -> new ProtoWriter().number(1, cluster.view().cutOff() ? NOT_SERVING : SERVING)));
    all.addAll(new TidbRpcs(headers, resolved).rpcs());
    all.addAll(etcd.rpcs());
    if (regions.api() == TikvApi.TXN) all.addAll(pdKeys.rpcs());
    all.add(ofStore("SplitRegion", splits::add));
    all.add(headers.rpc("SplitRegions", this::splitRegions));
    all.add(ofStore("UnsafeDestroyRange", this::destroyRange));
    for (String name : SafePointMethods.NAMES)
      all.add(headers.rpc(name, (request, done) -> safePoint(name, request, done)));
    return all;
  }

  /** The same as a store's SplitRegion, but its keys are encoded like bounds. */
  private void splitRegions(ProtoMessage request, Consumer<CallResult> done) {
    List<byte[]> keys = request.byteStrings(2).stream().map(this::keyOf).toList();
    ProtoMessage split = new ProtoWriter().byteStrings(ClientSplit.SPLIT_KEYS, keys).toMessage();
    splits.add(split, CallResult.then(done, parts -> {
      int finishedPercent = 2;
      int newRegions = 3;
      ProtoWriter response = headers.response().number(finishedPercent, 100);
      List<Long> ids = parts.messages(ClientSplit.REGIONS, region -> region.number(1));
      for (long id : ids.subList(1, ids.size())) response.item(newRegions, id);
      done.accept(CallResult.of(response));
    }));
  }

  /** Undoes {@link TikvApi#encodeBound}. */
  private byte[] keyOf(byte[] bound) {
    if (regions.api() == TikvApi.RAW || bound.length == 0) return bound;
    int padding = ~bound[bound.length - 1] & 0xFF;
    byte[] key = new byte[Math.max(0, bound.length / (GROUP_BYTES + 1) * GROUP_BYTES - padding)];
    for (int i = 0; i < key.length; i++) key[i] = bound[i + i / GROUP_BYTES];
    if (!Arrays.equals(regions.api().encodeBound(key), bound))
      throw CallEnded.refused("a split key is not encoded like a region's bound");
    return key;
  }

  private void destroyRange(ProtoMessage request, Consumer<CallResult> done) {
    Consumer<CallResult> reply = result -> done.accept(TikvMethod.ErrorField.TEXT.apply(result));
    if (regions.api() == TikvApi.RAW) reply.accept(TikvRpcs.wrongPort("UnsafeDestroyRange", TikvApi.TXN));
    else RangeDeletion.delete(sender, request.bytes(2), request.bytes(3), reply);
  }

  private void safePoint(String name, ProtoMessage request, Consumer<CallResult> done) {
    Consumer<CallResult> reply = result -> done.accept(switch (result) {
      case CallResult.Answered(byte[] fields) -> CallResult.of(headers.response().fieldsOf(ProtoMessage.of(fields)));
      case CallResult.Refused(String reason) -> CallResult.of(headers.error(PdHeaders.UNKNOWN, reason));
      case CallResult.Undetermined _, CallResult.NeedsRoom _, CallResult.Paged _ -> result;
    });
    if (regions.api() == TikvApi.RAW) reply.accept(TikvRpcs.wrongPort(name, TikvApi.TXN));
    else pdKeys.safePoint(name, request, reply);
  }

  /** Gives a JSON value on any thread, or fails with {@link CallEnded}; null: there is no such page. */
  public Future<?> page(PageRequest request) {
    Future<?> rules = new AbsentRules(sender.environment().loop(), request).answer();
    return rules != null ? rules : new PdPages(cluster.view(), regions, resolved).answer(request);
  }

  private ProtoWriter members() {
    PdCluster.View view = cluster.view();
    // Clients follow the first member that answers.
    if (view.cutOff()) throw new CallEnded(noOracle());
    ProtoWriter response = headers.response();
    for (PdCluster.StoreView member : view.members()) response.message(2, member(member));
    ProtoWriter leader = member(view.leader());
    return response.message(3, leader).message(4, leader);
  }

  private static ProtoWriter member(PdCluster.StoreView store) {
    return new ProtoWriter().text(1, store.name()).number(2, store.id()).text(3, store.url()).text(4, store.url()).text(
        7,
        PdCluster.VERSION);
  }

  private void tso(ProtoMessage request, Consumer<CallResult> done) {
    long count = request.number(2);
    String location = request.text(3);
    if (!location.isEmpty() && !location.equals("global"))
      throw CallEnded.unsupported("local timestamps (dc_location)");
    timestamps.ask(count, last -> {
      // So that the calls with these timestamps need not ask the oracle again.
      sender.noteIssued(last);
      done.accept(last == 0
          ? noOracle()
          : CallResult.of(headers.response().number(2, count).message(3,
              new ProtoWriter().number(1, Timestamps.millis(last)).number(2, Timestamps.logical(last)))));
    });
  }

  private Rpc ofStore(String name, BiConsumer<ProtoMessage, Consumer<CallResult>> body) {
    return TikvRpcs.ofCluster(headers.cluster(), Rpc.of(TikvRpcs.SERVICE, name, (request, done) -> {
      TikvCalls.requireApiVersion(request.message(1));
      body.accept(request, done);
    }));
  }

  private static CallResult noOracle() { return new CallResult.Undetermined("this node reaches no placement leader"); }

  private ProtoWriter store(long id) {
    PdCluster.View view = cluster.view();
    // The Go client looks for these words, and then never asks for the store again.
    if (!view.stores().containsKey(id) && !routedStores.has(id))
      return headers.error(PdHeaders.UNKNOWN, "invalid store ID " + id + ", not found");
    return headers.response().message(2, store(view, view.store(id)));
  }

  private ProtoWriter stores() {
    PdCluster.View view = cluster.view();
    ProtoWriter response = headers.response();
    for (PdCluster.StoreView store : view.stores().values()) response.message(2, store(view, store));
    return response;
  }

  private static ProtoWriter store(PdCluster.View view, PdCluster.StoreView store) {
    int statusAddress = 7;
    ProtoWriter message = new ProtoWriter().number(1, store.id()).text(2, view.addressOf(store));
    store.labels().forEach((name, value) -> message.message(4, new ProtoWriter().text(1, name).text(2, value)));
    return message.text(5, PdCluster.VERSION).text(statusAddress, view.addressOf(store)).number(13, SERVING);
  }
}
