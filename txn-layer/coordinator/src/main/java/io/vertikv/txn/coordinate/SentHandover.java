package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The first members of a pipeline while another store coordinates them. Each ends with its outcome, or goes back to the scheduler if it certainly was
 * not run. On the coordinator's loop.
 */
final class SentHandover {
  private final Coordinator home;
  private final MemberPipeline pipeline;
  private final List<Member> members;
  private final Handover handover;
  /** By member: its failure; null if it is done. Only the first {@link #endedCount} count. */
  private final RegionFailure[] failures;
  private int endedCount;
  private int openInquiries;
  /** False after a costly conflict: renewed marks would begin the next period at the collector, although nothing may conflict any more. */
  private boolean keepsContention;

  SentHandover(Coordinator home, MemberPipeline pipeline, List<Member> members, Bytes anchor) {
    this.home = home;
    this.pipeline = pipeline;
    this.members = members;
    failures = new RegionFailure[members.size()];
    List<PortableOperation> operations = new ArrayList<>(members.size());
    for (Member member : members) operations.add((PortableOperation) member.operation);
    handover = Handover.of(anchor.array(), operations, home.supports(Feature.PIPELINE_HANDOVERS), this::answered);
  }

  /** @param destination a key whose leader coordinates the members; null: the anchor's leader does */
  void send(byte[] destination) {
    handover.sendFirstTo(destination);
    keepsContention = destination == null || !home.claims().costlyConflicts.areRecent(home.loop().nanoTime());
    renewContention();
    home.counters().handedOver.add(members.size());
    home.steps().send(handover);
  }

  /** This node loses no conflict on the units while another one coordinates them, so they would soon seem free. */
  private void renewContention() {
    if (!keepsContention || home.contention().isQuiet()) return;
    for (Member member : members) member.declared.forEach(home.contention()::renew);
  }

  private void answered(RegionFailure failure) {
    renewContention();
    if (failure == null) {
      endedCount = handover.endedCount();
      for (int i = 0; i < endedCount; i++) failures[i] = handover.failureOf(i);
    } else if (failure instanceof RegionFailure.Unknown || failure instanceof RegionFailure.Unavailable) {
      // Without that leader, the members would wait as long again here.
      endedCount = members.size();
      Arrays.fill(failures, failure);
    }
    boolean answerLost = failure == null
        ? handover.needsInquiries()
        : failure instanceof RegionFailure.Unknown && handover.isNamed() && members.size() > 1;
    if (answerLost) inquire();
    else endMembers();
  }

  /** Asks the anchor's region for each member but the first, for which the repeated handover has asked. */
  private void inquire() {
    endedCount = members.size();
    openInquiries = members.size() - 1;
    for (int member = 1; member < members.size(); member++) inquire(member);
    home.regions().flush();
  }

  private void inquire(int member) {
    Handover[] inquiry = new Handover[1];
    inquiry[0] = handover.inquiry(member, failure -> {
      failures[member] = failure;
      // No member behind one that was not run can commit; see ReceivedHandover.
      if (failure == null && inquiry[0].endedCount() == 0) endedCount = Math.min(endedCount, member);
      if (--openInquiries == 0) endMembers();
    });
    home.regions().submitAgain(inquiry[0], handover.requestOf(member));
  }

  private void endMembers() {
    for (int i = 0; i < endedCount; i++) pipeline.endFirst(home.loop(), failures[i]);
    if (pipeline.members.isEmpty()) return;
    // After a failure the other store hands all further members back, through no fault of theirs.
    boolean declined = endedCount < members.size() && (endedCount == 0 || failures[endedCount - 1] == null);
    if (declined) pipeline.first().staysHere = true;
    if (declined && pipeline.first().onlyReads()) home.handovers().noteDeclinedReader();
    if (!home.handovers().takes(pipeline)) home.scheduler().resubmit(pipeline);
  }
}
