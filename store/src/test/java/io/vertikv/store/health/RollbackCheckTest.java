package io.vertikv.store.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.group.HandLoop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollbackCheckTest {
  private final HandLoop loop = new HandLoop();
  private final List<Node> nodes = new ArrayList<>(List.of(new Node(1), new Node(2), new Node(3)));
  private final Node first = nodes.get(0);
  private final Node second = nodes.get(1);
  private final Node third = nodes.get(2);

  @BeforeEach
  void startAll() {
    nodes.forEach(Node::start);
    pass(5);
  }

  private void pass(int rounds) {
    for (int i = 0; i < rounds; i++) {
      for (Node node : nodes) if (node.check != null) node.check.everySecond();
      loop.run();
    }
  }

  private Generations copyAndGoOn(Node node) {
    Generations copy = node.folder;
    pass(2);
    return copy;
  }

  @Test
  void aRestartedStoreTakesPartAsSoonAsAllHaveAnswered() {
    first.start();
    first.check.announce(2);
    loop.run();
    assertFalse(first.check.admits(2), "store 3 may know better");
    assertFalse(first.check.isWaitOver());
    first.check.announce(3);
    loop.run();
    assertTrue(first.check.admits(2) && first.check.admits(3));
    assertTrue(first.check.isWaitOver());
    assertNull(first.failure);
  }

  @Test
  void aDeadStoreDelaysItForAFewRoundsAndIsNotAdmitted() {
    third.check = null;
    first.start();
    pass(RollbackCheck.WAIT_ROUNDS - 1);
    assertFalse(first.check.admits(2));
    assertFalse(first.check.isWaitOver());
    pass(1);
    assertTrue(first.check.isWaitOver());
    assertTrue(first.check.admits(2));
    assertFalse(first.check.admits(3));
  }

  @Test
  void oneRestartedStoreIsEnoughToFindAnOlderCopyAndNamesIt() {
    first.folder = copyAndGoOn(first);
    third.check = null;
    second.start();
    first.start();
    pass(10);
    assertNotNull(first.failure);
    assertFalse(first.check.admits(2));
    assertFalse(first.check.isWaitOver());
    assertEquals(Map.of(StoreCondition.DATA_ROLLED_BACK, "store 1 was started from an older copy of its data folder"),
        second.conditions.present());
  }

  @Test
  void aStoreThatWasDownSinceTheCopyDoesNotOutvoteOneThatKnows() {
    second.check = null;
    first.folder = copyAndGoOn(first);
    second.start();
    first.start();
    first.check.announce(2);
    loop.run();
    assertFalse(first.check.admits(2));
    pass(1);
    assertNotNull(first.failure);
  }

  @Test
  void aCopyDoesNotCatchUpByRunningOrRestartingAlone() {
    first.folder = copyAndGoOn(first);
    second.check = null;
    third.check = null;
    for (int i = 0; i < 5; i++) {
      first.start();
      pass(10);
    }
    second.start();
    pass(1);
    assertNotNull(first.failure);
  }

  @Test
  void aCopyThatWasNotFoundAtFirstIsFoundWhenTheStoreThatKnowsReturns() {
    second.check = null;
    first.folder = copyAndGoOn(first);
    third.check = null;
    second.start();
    first.start();
    pass(20);
    assertTrue(first.check.admits(2));
    third.start();
    pass(1);
    assertNotNull(first.failure);
  }

  @Test
  void inALargeClusterAFewStoresAreToldInTurnAndAYoungCopyIsStillFound() {
    int rounds = 8;
    while (nodes.size() <= rounds * RollbackCheck.ANNOUNCED_PER_ROUND) nodes.add(new Node(nodes.size() + 1));
    startAll();
    first.asked.clear();
    pass(rounds);
    assertEquals(LongStream.rangeClosed(2, nodes.size()).boxed().toList(), first.asked.stream().sorted().toList());

    first.folder = copyAndGoOn(first);
    first.start();
    pass(1);
    assertNotNull(first.failure);
  }

  @Test
  void aMachineThatIsRestoredWithItsMemoryIsFound() {
    first.folder = copyAndGoOn(first);
    first.incarnation--;
    first.start();
    pass(1);
    assertNotNull(first.failure);
  }

  @Test
  void aGenerationThatCouldNotBeSavedIsNotAnnounced() {
    first.diskFull = true;
    pass(5);
    first.start();
    pass(5);
    assertNull(first.failure);
    assertTrue(first.check.admits(2));
  }

  @Test
  void theConditionEndsWhenTheRightFolderIsBack() {
    Generations copy = copyAndGoOn(first);
    Generations right = first.folder;
    for (Generations folder : List.of(copy, right)) {
      first.folder = folder;
      first.start();
      pass(2);
      assertEquals(folder.equals(right), second.conditions.present().isEmpty());
    }
    assertNull(first.failure);
  }

  @Test
  void theBytesArePinnedAndDamageIsFound() {
    Generations generations = new Generations(7, new TreeMap<>(Map.of(2L, new Generations.Seen(3, 4))));
    byte[] bytes = generations.encode();
    HexFormat hex = HexFormat.of();
    assertEquals("01%016x00000001%016x%016x%016x".formatted(7, 2, 3, 4), hex.formatHex(bytes, 0, bytes.length - 4));
    assertEquals(generations, Generations.decode(bytes));
    bytes[8]++;
    assertThrows(MalformedBytes.class, () -> Generations.decode(bytes));
    assertEquals("1f01%016x%016x%016x".formatted(1, 2, 3),
        hex.formatHex(GenerationWire.encode(new GenerationWire.Announcement(1, 2, 3))));
    assertEquals("01%016x%016x".formatted(3, 4), hex.formatHex(GenerationWire.encode(new Generations.Seen(3, 4))));
  }

  private final class Node implements Transport, RollbackCheck.Disk {
    private final long id;
    private Generations folder = Generations.NONE;
    private long incarnation;
    private boolean diskFull;
    private final List<Long> asked = new ArrayList<>();
    /** Null: it is down. */
    private RollbackCheck check;
    private StoreConditions conditions;
    private RuntimeException failure;

    Node(long id) { this.id = id; }

    void start() {
      failure = null;
      conditions = new StoreConditions();
      check = new RollbackCheck(loop, this, loop::execute, this, new RollbackCheck.Store(++incarnation, true,
          () -> nodes.stream().map(node -> node.id).filter(other -> other != id).toList(),
          conditions,
          evidence -> failure = evidence));
    }

    @Override
    public Generations read() { return folder; }

    @Override
    public void write(Generations generations) {
      if (diskFull) throw new UncheckedIOException(new IOException("no space"));
      folder = generations;
    }

    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError("no Raft messages here"); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      asked.add(store);
      RollbackCheck other = nodes.get((int) store - 1).check;
      loop.execute(() -> {
        if (other == null) reply.failed(RequestFailure.NOT_SENT);
        else other.asked(id, payload, reply::answered);
      });
    }

    @Override
    public void flush() {}
  }
}
