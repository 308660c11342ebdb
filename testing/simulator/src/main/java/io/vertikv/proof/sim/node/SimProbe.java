package io.vertikv.proof.sim.node;

import io.vertikv.placement.host.RegionReplica;
import io.vertikv.placement.report.StoreUsage;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.tso.PlacementReplica;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.ledger.ServiceOrder;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.mutation.Sabotage;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.server.core.CoreProbe;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.QuietRows;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.fanout.CounterReport;
import io.vertikv.txn.lease.DatedLeases;
import io.vertikv.txn.lease.KnownLeases;
import io.vertikv.txn.lease.LeaseRecord;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.apply.RegionMachine;
import io.vertikv.txn.region.execute.EngineBarrier;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.merge.MergeAnswer;
import io.vertikv.txn.region.merge.MergeEntry;
import io.vertikv.txn.region.merge.MergeHost;
import io.vertikv.txn.region.merge.MergeQuestion;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.ReplicaGuard;
import io.vertikv.txn.region.replica.SafeQuarantine;
import io.vertikv.txn.route.CrossRegionExecutor;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.LocalReplica;
import io.vertikv.txn.route.RegionLeader;
import io.vertikv.txn.route.quiet.QuietReadRequest;
import io.vertikv.txn.route.quiet.QuietReadResponse;
import io.vertikv.txn.route.wire.OperationReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Connects the checks and the run's mutation to the node core of one incarnation of a store. */
final class SimProbe implements CoreProbe {
  private static final int SLOW_EVERY = 4;
  /** As {@code CheckRequest} has it. */
  private static final int REPLACE_REQUEST = 2;

  private final SimStore store;
  private final SimCluster cluster;
  private final Mutation mutation;
  private final ServiceOrder.Place waits;

  SimProbe(SimStore store, SimCluster cluster) {
    this.store = store;
    this.cluster = cluster;
    mutation = cluster.mutation();
    waits = cluster.serviceOrder().place();
  }

  ServiceOrder.Place waits() { return waits; }

  @Override
  public boolean performs(Duty duty) {
    return switch (duty) {
      case EVACUATE -> mutation != Mutation.STALLED_STORE_KEEPS_LEADERS
          && mutation != Mutation.BLOCKED_STORE_KEEPS_LEADERS
          && mutation != Mutation.STORE_WITHOUT_TIMESTAMPS_KEEPS_LEADERS;
      case RESIGN -> mutation != Mutation.STALLED_LEADER_NEVER_RESIGNS;
      case SCORE_SLOWNESS -> mutation != Mutation.SLOWNESS_NOT_SCORED;
      case RECOVER_SPLITS -> mutation != Mutation.SPLIT_FORGOTTEN;
      case CHECK_LIVENESS -> mutation != Mutation.SLEEPERS_LEFT_ALONE;
      case NOTIFY_REMOVED_PEERS -> mutation != Mutation.DEPARTED_NEVER_TOLD;
      case CREATE_PEERS -> mutation != Mutation.NEW_PEERS_NEVER_MADE;
      case REMOVE_MERGED_REPLICAS -> mutation != Mutation.MERGED_REPLICAS_KEPT;
      case UPGRADE -> cluster.programs().present();
      // The workloads set no barriers, and their snapshots hold history by their demands.
      case HOLD_HISTORY -> false;
      case SCAN_FOR_GARBAGE -> mutation != Mutation.FORGOTTEN_VERSIONS_KEPT;
      case KEEP_HISTORY_IN_DOUBT -> mutation != Mutation.DEMANDS_LOST_IN_RESTART;
      // The wait after each start hides the faults that need a quick restart.
      case COUNT_GENERATIONS -> cluster.has(SimFeature.OLDER_COPIES)
          && (mutation == Mutation.NONE || mutation.needs().contains(SimFeature.OLDER_COPIES));
      case AWAIT_GENERATIONS -> mutation != Mutation.VOTES_BEFORE_GENERATION_IS_CONFIRMED;
      // With many starts and broken links, probes and relays would take a third of a run's events.
      case PROBE_STORES -> !cluster.profile().looksAtRaftAlone();
      case MOVE_PLACEMENT_LEADER -> mutation != Mutation.PLACEMENT_LEADER_STAYS
          && mutation != Mutation.DISTANT_PLACEMENT_LEADER_STAYS;
      // Many mutations show only where a node's routes are stale.
      case STREAM_ROUTES -> mutation == Mutation.NONE;
      // A copy must not expire keys itself.
      case HOUSEKEEPING -> !cluster.profile().isPlain();
    };
  }

  @Override
  public Optional<Function<Loop, TimestampSource>> timestampsWithoutPlacement() {
    return cluster.profile().placement().present()
        ? Optional.empty()
        : Optional.of(cluster.oracle()::seenFrom);
  }

  @Override
  public RequestDispatcher.RequestHandler handler(RequestKind kind, RequestDispatcher.RequestHandler handler) {
    if (cluster.programs().earlier(store.id()) && kind.code() > SimPrograms.REQUEST_KIND_MAX)
      return SimPrograms.strange(store.id());
    if (cluster.programs().earlier(store.id()) && kind == RequestKind.PLACEMENT)
      return SimPrograms.withoutTimelines(store.id(), handler);
    if (kind == RequestKind.CONFIG && mutation == Mutation.STORED_CONFIG_NOT_SHARED) return (_, _, _) -> {};
    if (kind == RequestKind.RELAY) return mutation.relayHandler(handler);
    if (kind == RequestKind.LEADERS) return traced(kind, handler);
    if (kind == RequestKind.GENERATION && mutation == Mutation.GENERATIONS_FORGOTTEN)
      return Sabotage.answeringWithZeros(handler);
    if (kind == RequestKind.CHECK && mutation == Mutation.ODD_REPLICA_KEPT) return withoutReplacing(handler);
    if (kind == RequestKind.COUNTERS && mutation == Mutation.SKIPPED_REGIONS_NOT_LISTED)
      return withoutSkippedRegions(handler);
    if (kind == RequestKind.KEY_DIRECTORY)
      return cluster.faultPoints().delayable(store, mutation.directoryHandler(handler));
    if (kind == RequestKind.QUIET_READ && cluster.has(SimFeature.AIMED_FAULTS))
      return cluster.faultPoints().delayable(store,
          mutation == Mutation.BUSY_REGIONS_READ_AS_QUIET ? alwaysQuiet(handler) : handler);
    if (kind == RequestKind.SEARCH) return mutation.searchHandler(handler);
    if (kind == RequestKind.HISTORY) return mutation.historyHandler(handler);
    return kind == RequestKind.TIMESTAMPS ? faulty(cluster.timestamps().watch(store.id(), handler)) : handler;
  }

  /** For a kind that only arrives inside of a relayed request, so that {@link SimStore#asked} does not see it. */
  private RequestDispatcher.RequestHandler traced(RequestKind kind, RequestDispatcher.RequestHandler handler) {
    return (fromStore, payload, answer) -> {
      store.trace("gets a request of kind " + kind, fromStore, 0);
      handler.asked(fromStore, payload, answer);
    };
  }

  private RequestDispatcher.RequestHandler faulty(RequestDispatcher.RequestHandler oracle) {
    return (from, payload, answer) -> {
      if (cluster.node(from).ailments().losesTimestamps()) return;
      long delayNanos = cluster.node(store.id()).ailments().timestampDelayNanos();
      oracle.asked(from, payload, delayNanos == 0
          ? answer
          : said -> cluster.time().handOverAfter(delayNanos, () -> store.loop().execute(() -> answer.accept(said))));
    };
  }

  @Override
  public Supplier<ProbedStatus.Pace> reportedPace(Supplier<ProbedStatus.Pace> pace) {
    return () -> mutation.reported(pace.get());
  }

  private static RequestDispatcher.RequestHandler withoutReplacing(RequestDispatcher.RequestHandler handler) {
    return (from, payload, answer) -> {
      if (payload[1] != REPLACE_REQUEST) handler.asked(from, payload, answer);
    };
  }

  private static RequestDispatcher.RequestHandler withoutSkippedRegions(RequestDispatcher.RequestHandler handler) {
    return (from, payload, answer) -> handler.asked(from, payload, encoded -> {
      CounterReport report = CounterReport.decode(encoded);
      report.sections().forEach(section -> section.skipped().clear());
      answer.accept(report.encode());
    });
  }

  private static RequestDispatcher.RequestHandler alwaysQuiet(RequestDispatcher.RequestHandler handler) {
    return (from, payload, answer) -> handler.asked(from, payload, encoded -> {
      List<QuietReadResponse.Part> parts = QuietReadResponse.decode(encoded, QuietReadRequest.decode(payload)).parts();
      answer.accept(new QuietReadResponse(parts.stream().map(part -> new QuietReadResponse.Part(part.index(),
          new QuietRows(part.found().clockMillis(), Long.MAX_VALUE, part.found().rows()))).toList()).encode());
    });
  }

  // ---- regions

  @Override
  public Transport raftTransport(Transport transport) {
    Transport mutated = mutation.besideClients(mutation.transport(transport, store.id(), cluster),
        () -> store.front() != null && store.front().statistics().admission().waiting() > 0);
    return cluster.faultPoints().silenceable(store.id(), mutated);
  }

  /**
   * A quarantine would hide the defects that the simulator looks for, so only a replica with a changed row gets one.
   */
  @Override
  public ReplicaGuard.Breakdown breakdown(ReplicaGuard.Breakdown quarantine) {
    if (!cluster.has(SimFeature.CHANGED_ROWS)) return ReplicaGuard.Breakdown.NOBODY;
    return (region, evidence) -> {
      RegionHost.Hosted replica = store.core().store().host().region(region);
      if (!(evidence instanceof SafeQuarantine.BadData)) throw evidence;
      SimViolation.check(store.engine().changedRow().wasIn(replica.region().range()),
          "store %s quarantines its sound replica of region %s", store.id(), region);
      store.trace("quarantines its replica of", region, 0);
      cluster.quarantined(region);
      quarantine.broke(region, evidence);
    };
  }

  @Override
  public RaftGroup.Identity identity(RaftGroup.Identity identity) {
    if (mutation != Mutation.MEMBERSHIP_FORGOTTEN) return identity;
    return new RaftGroup.Identity(identity.group(), store.id(), cluster.founders(), PeerAddresses.of(cluster.homes()));
  }

  @Override
  public RegionMachine machine(RegionExecutor executor) { return store.replicas().watch(executor); }

  @Override
  public MergeHost mergeHost(MergeHost host) { return mutation.merges(new TracedMerges(host)); }

  @Override
  public void starting(RegionHost.Hosted replica) {
    if (replica.id() != StoreGroups.FIRST_REGION) store.acts(SimFeature.REGIONS);
    store.replicas().add(replica);
    if (mutation != Mutation.STALE_LEASE_RECORD_TRUSTED) return;
    KnownLeases known = store.core().store().host().holds().leases();
    if (!known.view().hasRecord())
      known.learn(new DatedLeases(replica.executor().applied().appliedTs(), LeaseRecord.NONE));
  }

  @Override
  public void silenced(long region) { store.replicas().remove(region); }

  @Override
  public void closed(long region) {
    boolean stays = RegionRecord.read(store.held(), region).isPresent();
    store.trace(stays ? "closes its replica of" : "has destroyed its replica of", region, 0);
  }

  // ---- placement

  @Override
  public List<LogEntry> placementEntries(List<LogEntry> entries, RaftGroup group) {
    return mutation.oracleEntries(entries, group.leads());
  }

  @Override
  public PlacementReplica placementReplica(PlacementReplica replica) { return mutation.oracle(replica); }

  @Override
  public TimestampSource timestamps(TimestampSource source, PlacementGroup oracle) {
    return cluster.timestamps().watch(store.id(), source, oracle::leads);
  }

  @Override
  public TimestampSource relayedTimestamps(TimestampSource source) {
    return mutation.regionTimestamps(cluster.timestamps().watchRelay(store.id(), mutation.relay(source)));
  }

  @Override
  public RegionReplica placedRegion(RegionReplica region) {
    return mutation.region(new SimPlacement.Obedient(store, region));
  }

  @Override
  public Supplier<StoreUsage> reportedUsage(Supplier<StoreUsage> usage) {
    return () -> cluster.usage().of(store, usage.get());
  }

  // ---- front end

  @Override
  public CommandSpec command(CommandSpec command) {
    return charged(cluster.ledger().reference().journals().watch(mutation.command(command),
        () -> store.core().store().host().holds().leases().view().leases()));
  }

  private CommandSpec charged(CommandSpec command) {
    if (!store.cpu().isFinite() || command.handler() == null) return command;
    CpuCost cost = command.doc().group() == CommandSpec.Group.SCRIPTING ? CpuCost.SCRIPT : CpuCost.COMMAND;
    return command.onData(command.keys(), (tx, args) -> {
      store.cpu().spend(cost, 1);
      return command.handler().run(tx, args);
    }, command.sessionForm());
  }

  @Override
  public LocalReplica localReplica(RegionHost.Hosted hosted, LocalReplica replica,
      RegionLeader leader) {
    boolean stale = mutation.freshness() == Freshness.STALE;
    return new LocalReplica(hosted.id(), store.id(), hosted.loop(), new Checked(hosted),
        (read, staleNanosMax) -> hosted.executor().reads().read(read, stale ? Long.MAX_VALUE : staleNanosMax),
        mutation == Mutation.READS_WAIT_FOR_TIMESTAMPS ? null : replica.rows(), leader);
  }

  @Override
  public Transport routerTransport(Transport transport) { return mutation.requests(transport); }

  @Override
  public CrossRegionExecutor coordinator(CrossRegionExecutor coordinator) { return new Counted(coordinator); }

  @Override
  public JointRegion jointRegion(RegionHost.Hosted hosted) {
    SimReplica replica = store.replicas().all().stream().filter(each -> each.hosted() == hosted).findFirst()
        .orElse(null);
    return replica == null ? hosted.joint() : new WatchedJointRegion(hosted.joint(), replica);
  }

  @Override
  public ReadTimestamps.Rounds historyRounds(ReadTimestamps.Rounds rounds) { return mutation.historyRounds(rounds); }

  @Override
  public OperationReader reader(OperationReader reader) { return waits.reader(mutation.reader(reader)); }

  @Override
  public CommittedChanges changes(CommittedChanges changes) { return mutation.changes(changes); }

  @Override
  public EngineBarrier.Prepared preparedTransactions(EngineBarrier.Prepared prepared) {
    return mutation == Mutation.SEARCH_PASSES_PREPARED_TRANSACTIONS ? _ -> () -> true : prepared;
  }

  @Override
  public LeaderLogs leaderLogs(LeaderLogs logs) { return mutation.leaderLogs(logs); }

  @Override
  public RegionGateway housekeeping(RegionGateway gateway) { return BackgroundRound.checked(gateway); }

  private final class TracedMerges implements MergeHost {
    private final MergeHost host;

    TracedMerges(MergeHost host) { this.host = host; }

    @Override
    public void ask(MergeQuestion question, int attempt, Consumer<MergeAnswer> answer) {
      host.ask(question, attempt, said -> {
        store.trace("asks " + question.wish() + " of a merge and hears " + said.getClass().getSimpleName(),
            question.right(), question.merge().left());
        answer.accept(said);
      });
    }

    @Override
    public Optional<KeyRange> rangeOf(long region) { return host.rangeOf(region); }

    @Override
    public void closeRight(MergeEntry.TakeOver entry, Consumer<Runnable> closed) {
      host.closeRight(entry, release -> {
        store.acts(SimFeature.MERGES);
        store.trace("applies the merge of", entry.right(), 0);
        EngineBatch lost = new EngineBatch();
        mutation.beforeMerge(entry.right(), lost);
        if (!lost.isEmpty()) store.engine().write(lost);
        closed.accept(release);
      });
    }
  }

  /** Checks and mutates the operations that reach a replica. */
  private final class Checked implements RegionGateway {
    private final RegionHost.Hosted hosted;

    Checked(RegionHost.Hosted hosted) { this.hosted = hosted; }

    @Override
    public void submit(RegionOperation operation) {
      cluster.programs().expectKnown(store.id(), operation);
      if (cluster.has(SimFeature.TRIED_LOCKS) && SimPrograms.lockIntentOf(operation) == Lock.Intent.TRY)
        cluster.acts(SimFeature.TRIED_LOCKS);
      long delayNanos = cluster.faultPoints().delayNanos(hosted.id(), operation);
      if (delayNanos == 0) {
        pass(operation);
        return;
      }
      cluster.time().handOverAfter(delayNanos, () -> hosted.loop().execute(() -> {
        pass(operation);
        flush();
      }));
    }

    private void pass(RegionOperation operation) {
      store.cpu().spend(CpuCost.OPERATION, 1);
      SimReplica replica = store.replicas().find(hosted.id());
      hosted.executor().submit(replica == null ? operation : replica.watched(operation, mutation));
    }

    @Override
    public void flush() { hosted.executor().flush(); }
  }

  /** Traces operations over several regions. Some behave as slow scripts. */
  private final class Counted implements CrossRegionExecutor {
    private final CrossRegionExecutor coordinator;

    Counted(CrossRegionExecutor coordinator) { this.coordinator = coordinator; }

    @Override
    public void run(RegionOperation operation, Consumer<RegionFailure> end) {
      boolean slow = cluster.has(SimFeature.SLOW_SCRIPTS) && !cluster.node(store.id()).slowScriptsEnded()
          && cluster.node(store.id()).frontRandom().nextInt(SLOW_EVERY) == 0;
      store.cpu().spend(CpuCost.OPERATION, 1);
      if (slow) store.acts(SimFeature.SLOW_SCRIPTS);
      RegionOperation member = slow ? new SlowOperation(operation) : operation;
      coordinator.run(mutation.member(member, store.replicas().copiedVersions), failure -> {
        store.trace(
            "is asked over several regions" + (failure == null ? "" : ", " + failure.getClass().getSimpleName()), 0, 0);
        end.accept(failure);
      });
    }

    @Override
    public void takeOver(Handover handover, Consumer<RegionFailure> end) {
      cluster.programs().expectKnown(store.id(), handover);
      cluster.faultPoints().receivesHandover(store, handover, () -> takeOverNow(handover, end));
    }

    private void takeOverNow(Handover handover, Consumer<RegionFailure> end) {
      store.cpu().spend(CpuCost.OPERATION, handover.members().size());
      coordinator.takeOver(handover, failure -> {
        store.trace(handover.endedCount() > 0 ? "has coordinated for another node" : "hands an operation back",
            handover.endedCount(), handover.members().size());
        end.accept(failure);
      });
    }

    @Override
    public boolean collects(Lane lane) {
      return coordinator.collects(lane) || mutation == Mutation.BATCH_ORDER_IGNORED;
    }

    @Override
    public OpenTransaction begin() { return mutation.transaction(coordinator.begin()); }
  }
}
