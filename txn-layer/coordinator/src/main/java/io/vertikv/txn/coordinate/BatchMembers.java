package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.RegionFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The members of one batch, in the order in which they take effect, and the ways in which they leave it. Those of one pipeline stand together. A member
 * that leaves without an outcome takes the later ones of its pipeline along, and a pipeline goes back to the scheduler when none of its members is left here.
 */
final class BatchMembers {
  private final Coordinator home;
  private final List<Member> members;

  BatchMembers(Coordinator home, List<Member> members) {
    this.home = home;
    this.members = members;
  }

  int size() { return members.size(); }

  boolean isEmpty() { return members.isEmpty(); }

  Member get(int at) { return members.get(at); }

  boolean any(Predicate<Member> test) {
    for (Member member : members) if (test.test(member)) return true;
    return false;
  }

  /** Not to be changed. */
  List<Member> all() { return members; }

  /** How the batch takes its locks. */
  Lock.Intent lockIntent() {
    if (!home.supports(Feature.RESERVED_TURNS)) return Lock.Intent.TAKE;
    if (members.getFirst().hasTurn()) return Lock.Intent.TAKE_IN_TURN;
    return any(member -> !member.hasBreakableLocks()) ? Lock.Intent.TAKE : Lock.Intent.TAKE_BREAKABLE;
  }

  /**
   * Reports what each member has written to the clients that cache keys. Only the coordinator knows whose keys they are, and which belong together.
   *
   * @param tx of the batch; a member that deletes ranges or delegates commands runs alone
   */
  void reportChanges(GatheredTx tx) {
    CommittedChanges.Listener listener = home.changes().listener();
    if (listener == null) return;
    for (Member member : members) {
      if (!member.footprint.wrote) continue;
      Stream<byte[]> delegated = tx.delegated().stream().map(each -> Bytes.of(each.unit())).distinct()
          .map(Bytes::array);
      List<byte[]> keys = Stream.concat(member.footprint.written.stream().map(unit -> unit.start), delegated).toList();
      home.runApart(() -> listener.changed(member.origin(), keys, tx.deletedRanges()));
    }
  }

  /** This member goes on in a batch of its own. */
  void dismiss(int at, Member.Place place) {
    Member member = members.get(at);
    member.place = place;
    removeWithPipeline(at, home.scheduler()::resubmit);
  }

  /** This member goes on in a later batch, when another transaction has ended. */
  void suspend(int at, Consumer<Runnable> whenEnded) {
    ProvisionalWait wait = members.get(at).provisionalWait;
    removeWithPipeline(at, pipeline -> wait.begin(home.loop(), whenEnded, () -> home.scheduler().resubmit(pipeline)));
  }

  private void removeWithPipeline(int at, Consumer<MemberPipeline> goesOn) {
    MemberPipeline pipeline = members.get(at).pipeline;
    while (at < members.size() && members.get(at).pipeline == pipeline) leave(members.remove(at), goesOn);
  }

  /** These go on in a later batch. */
  void postponeFrom(int at) {
    List<Member> later = members.subList(at, members.size());
    for (Member member : later) leave(member, home.scheduler()::resubmit);
    later.clear();
  }

  /** Members that do not stay go on in later batches. A member that stays must be the first of its pipeline. */
  void keepOnly(Predicate<Member> stays) {
    List<Member> all = List.copyOf(members);
    members.clear();
    for (Member member : all) {
      if (stays.test(member)) members.add(member);
      else leave(member, home.scheduler()::resubmit);
    }
  }

  /**
   * The members that need a busy unit go on in later batches.
   *
   * @param goesOn takes each pipeline that has no member left here
   */
  void postponeUsersOf(Predicate<Bytes> isBusy, Consumer<MemberPipeline> goesOn) {
    for (int at = 0; at < members.size();) {
      if (members.get(at).units().stream().noneMatch(isBusy)) {
        at++;
        continue;
      }
      members.get(at).noteBusyUnit();
      removeWithPipeline(at, goesOn);
    }
  }

  /** For each unit, the number of writers that will probably touch it. */
  Map<Bytes, Integer> writersByUnit() {
    Map<Bytes, Integer> writers = new LinkedHashMap<>();
    for (Member member : members)
      if (!member.onlyReads()) member.units().stream().distinct().forEach(unit -> writers.merge(unit, 1, Integer::sum));
    return writers;
  }

  /** Ends the members that have succeeded and are first in their pipelines. */
  void succeed(Predicate<Member> done) {
    List<Member> all = List.copyOf(members);
    members.clear();
    for (Member member : all) {
      if (member.pipeline.first() == member && done.test(member)) end(member, null, home.scheduler()::resubmit);
      else members.add(member);
    }
  }

  /**
   * All leave. One that is not first in its pipeline by then is tried again, whatever its failure.
   *
   * @param failureOf null: it is tried again
   * @return the pipelines that are to go on
   */
  List<MemberPipeline> fail(Function<Member, RegionFailure> failureOf) {
    List<MemberPipeline> left = new ArrayList<>();
    for (Member member : members) {
      RegionFailure failure = failureOf.apply(member);
      if (failure != null && member.pipeline.first() == member) end(member, failure, left::add);
      else leave(member, left::add);
    }
    members.clear();
    return left;
  }

  /** Ends all members of all pipelines, also those that wait, since they must not overtake these. */
  void handBack(RegionFailure failure) {
    for (MemberPipeline pipeline : fail(_ -> failure)) pipeline.failAll(home.loop(), failure);
  }

  private void end(Member member, RegionFailure failure, Consumer<MemberPipeline> goesOn) {
    member.pipeline.endFirst(home.loop(), failure);
    leave(member, goesOn);
  }

  private static void leave(Member member, Consumer<MemberPipeline> goesOn) {
    member.footprint = null;
    if (--member.pipeline.running == 0 && !member.pipeline.members.isEmpty()) goesOn.accept(member.pipeline);
  }
}
