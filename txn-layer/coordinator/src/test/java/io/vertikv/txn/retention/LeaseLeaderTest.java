package io.vertikv.txn.retention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.host.PlacementAnswer;
import io.vertikv.placement.lease.StoredLeases;
import io.vertikv.placement.timeline.Timeline;
import io.vertikv.placement.tso.PlacementGroup;
import io.vertikv.placement.tso.PlacementReplica;
import io.vertikv.placement.tso.PlacementState;
import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.Payload;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.raft.ready.RoleName;
import io.vertikv.raft.ready.SoftState;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.lease.DatedLeases;
import io.vertikv.txn.lease.LeaseRecord;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.VirtualRegionLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader of a placement group whose entries commit when the test says so. */
class LeaseLeaderTest implements PlacementReplica {
  private static final long TERM = 1;
  private static final long LIFE_MILLIS = 100;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final PlacementGroup group = new PlacementGroup(loop,
      new PlacementState(0, 0, 0, ClusterState.EMPTY, Timeline.NONE, StoredLeases.NONE),
      (_, _) -> {});
  private final List<DatedLeases> spread = new ArrayList<>();
  private final LeaseLeader leader = new LeaseLeader(loop, group, spread::add);
  private final List<LogEntry> uncommitted = new ArrayList<>();
  private final List<PlacementAnswer> answers = new ArrayList<>();
  private long lastIndex;

  @BeforeEach
  void leadWithOneLease() {
    group.bind(this);
    group.roleChanged(new SoftState(RoleName.LEADER, 1, TERM));
    uncommitted.add(new LogEntry(++lastIndex, TERM, EntryKind.NO_OP, Payload.NONE));
    commit();
    ask(new LeaseCommand.Adopt(RetentionLeases.NONE));
    commit();
    ask(new LeaseCommand.Create(
        new RetentionLease(Bytes.utf8("a"), Set.of(RetentionLease.Kind.CHANGES), 5, LIFE_MILLIS, 0)));
    commit();
    assertEquals(1, record().registered().size());
    answers.clear();
  }

  private void ask(LeaseCommand command) { leader.asked(LeaseWire.encode(command), answers::add); }

  private LeaseRecord record() { return LeaseRecord.of(group.leases().stored()); }

  private void commit() {
    do {
      List<LogEntry> entries = List.copyOf(uncommitted);
      uncommitted.clear();
      group.applied(entries);
      loop.elapse(1);
    } while (!uncommitted.isEmpty());
  }

  @Override
  public ProposeOutcome propose(Payload payload) {
    uncommitted.add(new LogEntry(++lastIndex, TERM, EntryKind.COMMAND, payload));
    return new ProposeOutcome.Proposed(lastIndex, TERM);
  }

  @Override
  public boolean leaseValid() { return true; }

  @Override
  public long leaderStore() { return 1; }

  @Override
  public void applied(long index) {}

  @Override
  public void confirm(Runnable confirmed) { loop.execute(confirmed); }

  @Override
  public void tick() {}

  @Override
  public boolean wantsTicks() { return false; }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void theStoresHearOfALapseOnlyWhenItIsCommitted(boolean commits, int pushes) {
    loop.elapse(LIFE_MILLIS);
    leader.everySecond();
    assertEquals(List.of(), spread);
    if (commits) commit();
    else group.roleChanged(new SoftState(RoleName.FOLLOWER, 2, TERM + 1));
    loop.elapse(1);
    assertEquals(pushes, spread.size());
    assertEquals(1 - pushes, record().registered().size());
  }

  @Test
  void commandsBeyondThoseThatMayWaitAreRefusedAndAReadOfTheKnownRecordDoesNotWait() {
    ask(new LeaseCommand.Renew(Bytes.utf8("a"), 6));
    for (int i = 0; i <= LeaseLeader.WAITING_MAX; i++) ask(new LeaseCommand.Read(Long.MAX_VALUE));
    assertEquals(List.of(new PlacementAnswer.NotNow("too many commands on leases are in progress")), answers);
    ask(new LeaseCommand.Read(record().changedTs()));
    assertInstanceOf(PlacementAnswer.Leases.class, answers.getLast());
    commit();
    assertEquals(2 + LeaseLeader.WAITING_MAX,
        answers.stream().filter(PlacementAnswer.Leases.class::isInstance).count());
  }
}
