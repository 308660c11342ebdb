package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.NearStores;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which operations go to the coordinator of another store, where they share batches with those of all other nodes. That store is the leader of a
 * contended unit, or else the {@link CoordinatorChoice}. On the coordinator's loop.
 */
final class Handovers {
  /** A larger member would leave the other store's batch, and be handed back. */
  private static final long MEMBER_BYTES_MAX = RunPhase.MEMBER_BYTES_MAX;
  /** The arguments of one handover fit into one batch. */
  private static final long BYTES_MAX = RunPhase.BYTES_MAX;
  /** With spread leaders, fewer clients of a node gain more from the saved round trip. More clients fill batches by themselves. */
  private static final int CLIENTS_MIN = 4;
  private static final int CLIENTS_MAX = 64;

  /** @param destination a key whose leader coordinates; null: the anchor's leader does */
  private record Way(Bytes anchor, byte[] destination) {}

  private final Coordinator home;
  /** Null: no operation goes to another node. */
  private CoordinatorChoice choice;
  private NearStores near;
  /** When readers last had to read their units twice; null: never. */
  private Long secondReadingNanos;
  /** When another store last handed a reader back; null: never. */
  private Long declinedReaderNanos;

  Handovers(Coordinator home) { this.home = home; }

  void chooseBy(CoordinatorChoice stores, NearStores distances) {
    choice = stores;
    near = distances;
  }

  /** True if this store leads most regions of the cluster. */
  boolean isMainStore() {
    return choice == null || choice.isMainStoreHere();
  }

  /** True if the number of this node's clients decides where operations go. All loops share that counter, so it is not updated otherwise. */
  boolean countsClients() {
    return choice != null && choice.hasFewSpreadRegions();
  }

  /** True if another store leads one of the units, or its leader is not known. */
  boolean isAnyLedElsewhere(List<Bytes> units) {
    return choice != null && !units.stream().allMatch(choice::isLedHere);
  }

  /** True if the pipeline was handed over, and its anchor's region would refuse it. Its whole batch would lose then. */
  boolean isRefused(MemberPipeline pipeline) {
    return pipeline.received != null && choice != null && choice.refusesHandovers(pipeline.received.anchor);
  }

  /** Absent and recently written keys need a second reading. The next readers probably have such keys too. */
  void noteSecondReading() {
    secondReadingNanos = home.loop().nanoTime();
  }

  /** The reader was slow or had a long reply. The next ones probably are alike, and would be run twice. */
  void noteDeclinedReader() {
    declinedReaderNanos = home.loop().nanoTime();
  }

  /** A batch of so many members has lost a conflict, or avoids one by locks. Large batches of two coordinators nearly always share a key. */
  void noteConflict(int members) {
    if (members >= ConflictWindow.COSTLY_MEMBERS_MIN) noteCostlyConflict();
  }

  void noteCostlyConflict() { home.claims().costlyConflicts.note(home.loop().nanoTime()); }

  /** True if the pipeline's first members have left. The pipeline comes back to the scheduler if it has further members then. */
  boolean takes(MemberPipeline pipeline) {
    if (choice == null || pipeline.received != null) return false;
    if (choice.isMainStoreHere() && home.contention().isQuiet()) return false;
    List<Member> members = leavingMembers(pipeline);
    Way way = members.isEmpty() ? null : wayOf(members, pipeline.members.size() == 1);
    if (way == null) return false;
    new SentHandover(home, pipeline, members, way.anchor).send(way.destination);
    return true;
  }

  /** The first members of the pipeline that can travel together. */
  private List<Member> leavingMembers(MemberPipeline pipeline) {
    if (pipeline.members.size() > 1 && !home.supports(Feature.PIPELINE_HANDOVERS)) return List.of();
    List<Member> members = new ArrayList<>(1);
    long bytes = 0;
    for (Member member : pipeline.members) {
      if (members.size() == Handover.MEMBERS_MAX || bytes > BYTES_MAX || !mayLeave(member)) break;
      members.add(member);
      bytes += ((PortableOperation) member.operation).argumentBytes();
    }
    return members;
  }

  /** The coordinator of an earlier release would run a long computation on its loop, and not hand it back. */
  private boolean mayLeave(Member member) {
    return !member.staysHere && member.place == Member.Place.SHARED
        && member.operation instanceof PortableOperation portable && portable.argumentBytes() <= MEMBER_BYTES_MAX
        && portable.asOf() == 0
        && (home.supports(Feature.PIPELINE_HANDOVERS) || !portable.is(OperationTrait.MAY_COMPUTE_MUCH));
  }

  /**
   * Returns the way to the store that should coordinate the members; null: this store should.
   *
   * @param lone the client has sent one command. A pipeline fills a batch by itself, and takes its turn at a contended unit by locks.
   */
  private Way wayOf(List<Member> members, boolean lone) {
    List<Bytes> units = new ArrayList<>();
    // The choice prefers the first units. A reader does not wait for the locks on its units, but the holder of an anchor does.
    for (Member member : members) if (!member.onlyReads()) addUnits(member, units);
    for (Member member : members) if (member.onlyReads()) addUnits(member, units);
    boolean writes = members.stream().anyMatch(member -> !member.onlyReads());
    boolean loneWriter = writes && lone && !units.isEmpty();
    Bytes contended = loneWriter && !home.contention().isQuiet()
        ? home.contention().hottest(units, members.getFirst().operation.lane())
        : null;
    // A contended unit must have one coordinator, and the nodes with small batches send it to the collector in any case.
    boolean conflicts = writes && !units.isEmpty() && home.claims().costlyConflicts.areRecent(home.loop().nanoTime());
    RegionRoute collected = conflicts || loneWriter && (contended != null || hasSmallBatches())
        ? regionOfUsefulCollector(conflicts)
        : null;
    if (collected != null) {
      Bytes anchor = contended == null ? units.getFirst() : contended;
      return choice.isOwnStore(collected.leaderStore()) ? null : new Way(anchor, collected.range().start());
    }
    if (contended != null) return choice.isLedHere(contended) ? null : new Way(contended, null);
    // The coordinator of an earlier release refuses a long reply, and hands a member back after its wait for a lock has timed out.
    if (!home.supports(Feature.PIPELINE_HANDOVERS)) return null;
    Bytes anchor = choice.unitOfCoordinator(units);
    return anchor != null && (writes || readersGain(members, units)) ? new Way(anchor, null) : null;
  }

  /**
   * Null: there is no collector, or it is not worth its distance. Among distant stores the processors are not the limit, so small batches stay. But a conflict
   * there costs several of the round trips of which a handover costs one.
   */
  private RegionRoute regionOfUsefulCollector(boolean againstConflicts) {
    RegionRoute region = home.supports(Feature.PIPELINE_HANDOVERS) ? choice.regionOfCollector(againstConflicts) : null;
    if (region == null) return null;
    return (near.areMostNear() ? near.isNear(region.leaderStore()) : againstConflicts) ? region : null;
  }

  /** True if this node's clients form batches that cost more than a handover, since each member needs about one entry of its own. */
  private boolean hasSmallBatches() {
    int clients = home.claims().clients.get();
    return clients >= CLIENTS_MIN && clients <= CLIENTS_MAX;
  }

  private void addUnits(Member member, List<Bytes> units) {
    for (Bytes unit : member.declared) if (!home.units().isReadMostly(unit.array())) units.add(unit);
  }

  /** True if the readers would probably take several round trips here. Quiet regions are read in one round trip from here too. */
  private boolean readersGain(List<Member> readers, List<Bytes> units) {
    long sinceNanos = home.loop().nanoTime() - home.busyRegionNanos();
    if (declinedReaderNanos != null && declinedReaderNanos - sinceNanos > 0) return false;
    for (Member reader : readers) if (reader.operation.is(OperationTrait.MAY_NEED_OTHER_KEYS)) return true;
    if (secondReadingNanos != null && secondReadingNanos - sinceNanos > 0) return true;
    for (Bytes unit : units) if (home.marks().wasBusyAfter(home.regionOf(unit.array()), sinceNanos)) return true;
    return false;
  }
}
