package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Participant;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.route.Handover;
import java.util.List;
import java.util.function.Consumer;

/**
 * The progress of a {@link Handover} at the coordinator that runs it. It moves between loops with its {@link MemberPipeline}.
 *
 * <p>After a lost answer, the sender runs the members from the first one that the anchor's region does not remember. Two rules make that keep their order:
 * <ol>
 * <li>A member that writes is remembered together with all members before it, also those that wrote nothing.
 * <li>No member commits after an earlier one has failed or was handed back.
 * </ol>
 */
final class ReceivedHandover {
  /** Ends a member that its own node has to run. */
  static final RegionFailure HANDED_BACK = new RegionFailure.NotLeader(0);

  final Handover handover;
  final Bytes anchor;
  private final Consumer<RegionFailure> answer;
  /** So many members are part of a committed transaction's record. */
  private int remembered;
  /** So many will be, if the present batch commits. */
  private int planned;
  private boolean stopped;
  private boolean handedBack;
  /** Not null: a commit has an unknown outcome, which the sender has to find out from the anchor's region. */
  private RegionFailure unknown;

  ReceivedHandover(Handover handover, Consumer<RegionFailure> answer) {
    this.handover = handover;
    this.anchor = Bytes.of(handover.anchor());
    this.answer = answer;
  }

  /** Begins an attempt, whose prewrite has no request of this handover yet. */
  void forgetPlan() {
    planned = remembered;
  }

  /** Adds the requests that the present batch must commit because this member has an effect. */
  void planRequests(int member, List<Participant.Request> requests) {
    for (; planned <= member; planned++) {
      RequestId id = handover.requestOf(planned);
      byte[] outcome = handover.rememberedOutcomeOf(planned);
      requests.add(new Participant.Request(id.stream(), id.sequence(),
          outcome.length > RegionConfig.OUTCOME_BYTES_MAX ? new byte[0] : outcome));
    }
  }

  void planCommitted() { remembered = planned; }

  /** True if the remaining members must be handed back. */
  boolean isStopped() { return stopped; }

  /** Records the end of the next member. @param failure null: the member is done */
  void ended(RegionFailure failure) {
    stopped |= failure != null;
    if (failure instanceof RegionFailure.Unknown) unknown = failure;
    handedBack |= failure != null && !hasWaitedInVain(failure);
    if (!handedBack) handover.noteEnd(failure);
  }

  /** The member's own node would wait as long again, for the same failure. */
  private static boolean hasWaitedInVain(RegionFailure failure) {
    return failure instanceof RegionFailure.LockTimeout || failure instanceof RegionFailure.Busy
        || failure instanceof RegionFailure.Unavailable;
  }

  /** Answers the sender, once all members have ended. On the loop that has received the handover. */
  void answer() {
    answer.accept(unknown);
  }
}
