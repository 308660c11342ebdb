package io.vertikv.placement.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.raft.ready.DropReason;
import io.vertikv.raft.ready.ProposeOutcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingCommandsTest {
  private static final long TERM = 4;
  private static final long LEADER_STORE = 3;
  private static final CommandResult DONE = new CommandResult.Done();

  private final List<CommandOutcome> outcomes = new ArrayList<>();
  private long lastIndex;
  /** Null: the log takes each command. */
  private ProposeOutcome refusal;
  private final PendingCommands commands = new PendingCommands(
      _ -> refusal != null ? refusal : new ProposeOutcome.Proposed(++lastIndex, TERM), () -> LEADER_STORE);

  private void propose() { commands.propose(new ClusterCommand.ReserveIds(1), outcomes::add); }

  @Test
  void aCommandGetsNoResultOfAnotherEntry() {
    for (int i = 0; i < 3; i++) propose();
    commands.decided(2, TERM, DONE);
    commands.decided(3, TERM + 1, DONE);
    assertEquals(List.of(new CommandOutcome.Unknown(), new CommandOutcome.Decided(DONE), new CommandOutcome.Unknown()),
        outcomes);
  }

  @Test
  void aCommandThatTheLogDoesNotTakeIsAnsweredOnceAndAtOnce() {
    refusal = new ProposeOutcome.NotLeader(0);
    propose();
    refusal = new ProposeOutcome.Dropped(DropReason.TRANSFERRING);
    propose();
    commands.leadershipLost();
    assertEquals(List.of(new CommandOutcome.NotLeader(LEADER_STORE), new CommandOutcome.Unavailable("TRANSFERRING")),
        outcomes);
  }

  @Test
  void aCommandAboveTheLimitIsNotLoggedUntilAnotherIsDecided() {
    for (int i = 0; i <= PendingCommands.WAITING_MAX; i++) propose();
    assertEquals(List.of(new CommandOutcome.Unavailable("too many commands are in progress")), outcomes);
    assertEquals(PendingCommands.WAITING_MAX, lastIndex);
    commands.decided(1, TERM, DONE);
    propose();
    assertEquals(PendingCommands.WAITING_MAX + 1, lastIndex);
  }
}
