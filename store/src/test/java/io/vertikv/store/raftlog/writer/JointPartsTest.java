package io.vertikv.store.raftlog.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.raftlog.JointAppend;
import io.vertikv.store.raftlog.LogOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JointPartsTest {
  private final List<String> passed = new ArrayList<>();
  private final JointParts<Named> parts = new JointParts<>(Named::operation, each -> passed.add(each.name()));

  private record Named(String name, LogOperation operation) {}

  private void offer(String name, long group, JointAppend joint) {
    LogOperation operation = new LogOperation.Append(group, Optional.empty(), List.of(), joint, true, false);
    if (parts.letsPass(operation)) passed.add(name);
    else parts.add(new Named(name, operation));
  }

  @Test
  void partsPassTogetherAndHoldBackOnlyTheirOwnGroups() {
    JointAppend joint = new JointAppend(2);
    offer("first part", 1, joint);
    offer("behind it", 1, null);
    offer("before the second", 2, null);
    offer("elsewhere", 3, null);
    assertEquals(List.of("before the second", "elsewhere"), passed);
    assertTrue(parts.letsPass(new LogOperation.Compact(1, 1)));

    offer("second part", 2, joint);
    offer("afterwards", 1, null);
    assertEquals(List.of("first part", "second part", "behind it", "afterwards"), passed.subList(2, passed.size()));
  }

  @Test
  void aCompleteAppendWaitsForAnEarlierOneInAGroupThatTheyShare() {
    JointAppend earlier = new JointAppend(2);
    JointAppend later = new JointAppend(2);
    offer("earlier in 1", 1, earlier);
    offer("later in 1", 1, later);
    offer("later in 3", 3, later);
    assertEquals(List.of(), passed);

    offer("earlier in 2", 2, earlier);
    assertEquals(List.of("earlier in 1", "earlier in 2", "later in 3", "later in 1"), passed);
  }
}
