package io.vertikv.txn.route.remote;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.CrossRegionExecutor;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.LeaderChannel;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.Replicas;
import io.vertikv.txn.route.ReplicationOperation;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.wire.OperationReader;
import io.vertikv.txn.route.wire.OperationRequest;
import io.vertikv.txn.route.wire.OperationResponse;
import io.vertikv.txn.route.wire.TracedOperation;
import io.vertikv.txn.route.wire.WaitRequest;
import io.vertikv.txn.split.KeyUnits;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the operations of other stores' front ends at the regions of one loop, where this store leads them; on that loop. The other half
 * of {@link LeaderChannel}. Each operation is answered when it has its outcome; the answers of a turn leave together. The server keeps
 * state for a region only while other stores use it.
 */
public final class OperationServer implements RequestDispatcher.RequestHandler {
  private static final Logger LOG = LoggerFactory.getLogger(OperationServer.class);
  private static final int SMALL_STEP_BYTES = 4 << 10;
  private static final int RESERVE_DIVISOR = 8;

  /**
   * What a server needs of its loop and its store.
   *
   * @param transport       of the loop, through which the requests come
   * @param coordinator     of the loop
   * @param idleAttemptsEnd whether the cluster supports {@link io.vertikv.store.version.Feature#IDLE_ATTEMPTS_END}
   */
  public record Environment(Loop loop, Transport transport, Replicas replicas, CrossRegionExecutor coordinator,
      BooleanSupplier idleAttemptsEnd) {}

  /** The operations of one region that have no outcome. Limits are for each region, so that a stuck region leaves room for others. */
  static final class Load {
    int operations;
    long bytes;

    /** @param step of a transaction. Commits and releases of locks are small, and the operations that fill the limits may be waiting for them */
    boolean hasRoomFor(int moreBytes, boolean step, RouteConfig.Limits limits) {
      long reserveBytes = step && moreBytes <= SMALL_STEP_BYTES ? limits.servedBytesMax() / RESERVE_DIVISOR : 0;
      return (step || operations < limits.servedOperationsMax())
          && bytes + moreBytes <= limits.servedBytesMax() + reserveBytes;
    }
  }

  private final Loop loop;
  private final Transport transport;
  private final Replicas replicas;
  private final CrossRegionExecutor coordinator;
  private final OperationReader reader;
  private final KeyUnits units;
  private final RouteConfig.Limits limits;
  private final WaitServer waits;
  private final StreamOrders orders;
  /** By region; only of those with operations under way. */
  private final Map<Long, Load> loads = new HashMap<>();
  /** Null until {@link #whenAnswered}. */
  private Runnable allAnswered;
  /** The operations without an outcome that were admitted before that call. */
  private int awaited;

  public OperationServer(Environment environment, OperationReader reader, KeyUnits units, RouteConfig.Limits limits) {
    this.loop = environment.loop;
    this.transport = environment.transport;
    this.replicas = environment.replicas;
    this.coordinator = environment.coordinator;
    this.reader = reader;
    this.units = units;
    this.limits = limits;
    this.waits = new WaitServer(reader);
    this.orders = new StreamOrders(limits.streamsMax(), environment.idleAttemptsEnd);
  }

  /** The number of regions with operations that have no outcome. */
  public int busyRegions() { return loads.size(); }

  /** Once, before a stop. Later operations are not awaited, because they keep coming if no other store could take a region over. */
  public void whenAnswered(Runnable task) {
    allAnswered = task;
    awaited = loads.values().stream().mapToInt(load -> load.operations).sum();
    if (awaited == 0) task.run();
  }

  /** The number of pairs of a region and a stream whose order is remembered. */
  public int rememberedOrders() {
    return orders.count();
  }

  /** 0 for a payload that is too short, which the home loop then refuses. */
  @Override
  public long groupOf(byte[] payload) {
    try {
      return OperationRequest.regionOf(payload);
    } catch (MalformedBytes tooShort) {
      return 0;
    }
  }

  /** Whoever waits here for clients of that store may wait for nobody. */
  @Override
  public void disconnected(long store) {
    waits.sendBack(store);
  }

  @Override
  public void asked(long fromStore, byte[] payload, Consumer<byte[]> answer) {
    try {
      if (WaitRequest.isOne(payload)) asked(fromStore, WaitRequest.decode(payload), answer);
      else asked(fromStore, OperationRequest.decode(payload), payload.length, answer);
    } catch (MalformedBytes malformed) {
      LOG.warn("store {} sent an operation of {} bytes that cannot be decoded: {}", fromStore, payload.length,
          malformed.getMessage());
      tell(answer,
          OperationResponse.failed(new RegionFailure.Defect("the leader cannot read it: " + malformed.getMessage())));
    }
  }

  /** Null: the region is not on this loop, and the request is answered. */
  private LocalReplica replicaOrRefuse(long region, Consumer<byte[]> answer) {
    LocalReplica replica = replicas.find(region);
    // The replica may have opened on another loop after this request was routed. Passing it on could reorder a stream.
    if (replica != null && replica.loop().equals(loop)) return replica;
    tell(answer, OperationResponse.failed(replicas.absence(region)));
    return null;
  }

  private void asked(long fromStore, WaitRequest ask, Consumer<byte[]> answer) {
    LocalReplica replica = replicaOrRefuse(ask.region(), answer);
    if (replica != null) waits.asked(fromStore, ask, replica, told -> tell(answer, told));
  }

  private void asked(long fromStore, OperationRequest ask, int bytes, Consumer<byte[]> answer) {
    LocalReplica replica = replicaOrRefuse(ask.region(), answer);
    if (replica == null) return;
    StreamOrder order = orders.of(ask.region(), ask.stream(), loop.nanoTime());
    if (!order.admits(ask.attempt(), ask.position(), ask.lane())) {
      tell(answer, OperationResponse.failed(elsewhere(replica)));
      return;
    }
    // A replica that is cut off from its leader would keep the operation for as long as it waits for one.
    if (replica.leader().isRelayed()) {
      order.refuse(ask.attempt());
      tell(answer, OperationResponse.failed(elsewhere(replica)));
      return;
    }
    RegionFailure refused = refused(loads.get(ask.region()), bytes, ActionOperation.isNext(ask.operation()));
    if (refused != null) {
      refuse(ask, order, refused, answer);
      return;
    }
    RegionOperation own = ownOperation(ask.operation());
    RegionOperation operation = own != null ? own : reader.read(ask.operation());
    // One that was sent before may have been done: that is for the region to say.
    boolean again = ask.request() != null && ask.request().again();
    RegionFailure unwanted = again ? null : own == null ? reader.refusal(operation) : refusalOfMembers(own);
    if (unwanted != null) {
      refuse(ask, order, unwanted, answer);
      return;
    }
    ServedOperation served = new ServedOperation(operation, fromStore, ask, order, bytes, answer);
    served.begin();
    if (own instanceof Handover handover && !again && !handover.members().isEmpty()) {
      // The members may need nothing of this region, so they do not wait for its next leader.
      if (!replica.leads()) {
        served.failed(elsewhere(replica));
        return;
      }
      handover.cameFrom(fromStore);
      handover.name(ask.request());
      coordinator.takeOver(handover, failure -> {
        if (failure == null) served.completed();
        else served.failed(failure);
      });
      return;
    }
    replica.gateway().submit(served);
    replica.gateway().flush();
  }

  /** Null: the operation is no handover, or all its members may run. */
  private RegionFailure refusalOfMembers(RegionOperation own) {
    if (!(own instanceof Handover handover)) return null;
    for (RegionOperation member : handover.members()) {
      RegionFailure refusal = reader.refusal(member);
      if (refusal != null) return refusal;
    }
    return null;
  }

  /** Null: it is one of a client's. */
  private RegionOperation ownOperation(ByteReader in) {
    if (ActionOperation.isNext(in)) return ActionOperation.read(in, units);
    if (Handover.isNext(in)) return Handover.read(in, reader);
    return ReplicationOperation.isNext(in) ? ReplicationOperation.read(in) : null;
  }

  private void refuse(OperationRequest ask, StreamOrder order, RegionFailure why, Consumer<byte[]> answer) {
    order.forgotten().add(order.lane(ask.lane()), ask.request());
    tell(answer, OperationResponse.failed(why));
  }

  /**
   * @param load null: the region has no operation under way
   * @param step whether the operation is a step of a transaction. The transaction was admitted already, so only the step's bytes count.
   */
  private RegionFailure refused(Load load, int bytes, boolean step) {
    if (bytes > limits.operationBytesMax()) return new RegionFailure.TooLarge(bytes, limits.operationBytesMax());
    if (load == null || load.hasRoomFor(bytes, step, limits)) return null;
    return new RegionFailure.Busy("the leader of the data has too many operations of other stores");
  }

  private static RegionFailure elsewhere(LocalReplica replica) {
    long leader = replica.leader().leaderStore();
    return new RegionFailure.NotLeader(leader == replica.store() ? 0 : leader);
  }

  private void tell(Consumer<byte[]> answer, byte[] told) {
    answer.accept(told);
    transport.flush();
  }

  private final class ServedOperation extends RemoteOperation {
    private final long fromStore;
    private final Long region;
    private final long client;
    private final RequestId request;
    private final long attempt;
    private final StreamOrder order;
    private final Lane lane;
    private final ForgottenRequests forgotten;
    private final int bytes;
    private final Consumer<byte[]> answer;
    private final boolean isAwaited = allAnswered == null;

    ServedOperation(RegionOperation operation, long fromStore, OperationRequest ask, StreamOrder order, int bytes,
        Consumer<byte[]> answer) {
      super(operation);
      this.fromStore = fromStore;
      this.region = ask.region();
      this.client = ask.lane();
      this.request = ask.request();
      this.attempt = ask.attempt();
      this.order = order;
      this.lane = order.lane(ask.lane());
      this.forgotten = order.forgotten();
      this.bytes = bytes;
      this.answer = answer;
    }

    void begin() {
      Load load = loads.computeIfAbsent(region, _ -> new Load());
      load.operations++;
      load.bytes += bytes;
      order.underWay++;
    }

    @Override
    public boolean wouldOvertake() { return order.sentBack().has(lane, attempt); }

    @Override
    public RequestId request() { return request; }

    @Override
    public Lane lane() { return lane; }

    @Override
    public Origin origin() {
      return new Origin(fromStore, client, null, Origin.ofReceived(fromStore, operation).hasScript());
    }

    @Override
    public void forgottenBefore(Consumer<RequestId> each) {
      if (lane == null) return;
      forgotten.tell(lane, each);
      if (outcome().length > RegionConfig.OUTCOME_BYTES_MAX) forgotten.add(lane, request);
    }

    @Override
    public void completed() {
      byte[] done = OperationResponse.done(this);
      int length = OperationResponse.outcomeBytes(done);
      if (length <= limits.outcomeBytesMax()) end(done, null);
      else end(null, tooLong(length));
    }

    private RegionFailure tooLong(int length) {
      if (mode() == Mode.READ) return RegionFailure.Busy.replyTooLong(length);
      return new RegionFailure.Unknown(
          "it was done, but its reply of " + length + " bytes is too long to send between nodes");
    }

    @Override
    public void failed(RegionFailure failure) {
      boolean moves = failure instanceof RegionFailure.EpochNotMatch || failure instanceof RegionFailure.SeveralRegions;
      if (LeaderChannel.bounces(failure)) order.refuse(attempt);
      else if (!moves) forgotten.add(lane, request);
      order.sentBack().refused(this, attempt, failure);
      end(null, failure);
    }

    private void end(byte[] done, RegionFailure failure) {
      Load load = loads.get(region);
      load.bytes -= bytes;
      if (--load.operations == 0) loads.remove(region);
      if (--order.underWay == 0) order.usedNanos = loop.nanoTime();
      if (operation instanceof TracedOperation traced) traced.answered(failure);
      tell(answer, failure == null ? done : OperationResponse.failed(failure));
      if (allAnswered != null && isAwaited && --awaited == 0) allAnswered.run();
    }
  }
}
