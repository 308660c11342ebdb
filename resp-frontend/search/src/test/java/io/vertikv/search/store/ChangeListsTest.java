package io.vertikv.search.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.engine.EngineBatch;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeListsTest {
  /** A backlog delays the writers, so no later list would correct it. */
  @Test
  void theListsThatANewBuildSkipsAreNoBacklog() {
    ChangeLists lists = new ChangeLists(1, 0, () -> {});
    EngineBatch batch = new EngineBatch();
    lists.add(List.of(new byte[]{1}, new byte[]{2}), List.of(), batch);
    batch.clear();
    assertEquals(2, lists.backlog());

    lists.resumeAfter(lists.writtenUpTo());

    assertEquals(0, lists.backlog());
  }
}
