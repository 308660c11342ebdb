package io.vertikv.txn.region;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What two regions agree on changes in both at once, for everybody. The keys a and c always say the same as the settings. */
class SettingsTest {
  @TempDir
  Path folder;
  private DividedRegion regions;
  private TestReplicas replicas;

  @BeforeEach
  void elect() throws IOException {
    regions = new DividedRegion(folder);
    replicas = regions.replicas;
    regions.leader.run(put("a", ""), put("c", ""));
  }

  private static String settings(Tx tx) { return text(tx.region().settings().content().array()); }

  /** Names its keys, and may have all regions to itself. */
  private static class Step extends TestOperation {
    private final String[] keys;

    Step(Mode mode, Function<Tx, Object> body, String... keys) {
      super(mode, null, body);
      this.keys = keys;
    }

    @Override
    public void keys(Consumer<byte[]> each) { for (String key : keys) each.accept(bytes(key)); }

    @Override
    public boolean is(OperationTrait trait) {
      return trait == OperationTrait.MAY_CLOSE_REGIONS && mode() == Mode.EXCLUSIVE;
    }
  }

  private static Step settle(String to) {
    return new Step(Mode.EXCLUSIVE, tx -> {
      tx.region().settle(tx.region().settings().changedTo(Bytes.utf8(to)));
      tx.put(bytes("a"), bytes(to));
      tx.put(bytes("c"), bytes(to));
      return settings(tx);
    }, "a", "c");
  }

  private static Step look(String... keys) {
    return new Step(Mode.READ, tx -> {
      List<String> seen = new ArrayList<>(List.of(settings(tx)));
      for (String key : keys) seen.add(text(tx.get(bytes(key))));
      return seen;
    }, keys);
  }

  /** Where the settings are not what the coordinator thought, it begins anew, as the router has it. */
  private Step begin(Step operation) {
    regions.coordinator.run(operation, failure -> {
      if (failure == null) operation.completed();
      else if (failure instanceof RegionFailure.OtherSettings) begin(operation);
      else operation.failed(failure);
    });
    return operation;
  }

  private Object run(Step operation) {
    begin(operation);
    return await(operation);
  }

  private Object await(Step operation) {
    replicas.loop.until(operation::isDone);
    assertNull(operation.failure);
    return operation.result;
  }

  private Object at(String key) {
    Step look = look(key);
    regions.submitTo(bytes(key), look);
    return await(look);
  }

  @Test
  void allRegionsChangeThemTogether() {
    regions.splitKnown("b");
    assertEquals("1", run(settle("1")));
    assertEquals(List.of("1", "1"), at("a"));
    assertEquals(List.of("1", "1"), at("c"));
    assertEquals(List.of("1", "1", "1"), run(look("a", "c")));
  }

  @Test
  void nobodySeesThemInOneRegionOnly() {
    regions.splitKnown("b");
    SplittableRandom random = new SplittableRandom(7);
    List<Step> all = new ArrayList<>();
    for (int i = 0; i < 150; i++) {
      Step next = switch (random.nextInt(5)) {
        case 0 -> begin(settle(String.valueOf(i)));
        case 1, 2 -> begin(look("a", "c"));
        default -> {
          String key = random.nextBoolean() ? "a" : "c";
          Step look = look(key);
          regions.submitTo(bytes(key), look);
          yield look;
        }
      };
      all.add(next);
      replicas.loop.elapse(random.nextInt(5));
    }
    replicas.loop.until(() -> all.stream().allMatch(TestOperation::isDone));
    for (Step each : all) {
      assertNull(each.failure);
      if (each.mode() == Mode.READ)
        assertEquals(1, ((List<?>) each.result).stream().distinct().count(), () -> "" + each.result);
    }
  }

  @Test
  void aSplitHandsThemOnAndALeaderThatFollowsKnowsThem() {
    regions.leader.run(settle("1"));
    regions.splitKnown("b");
    assertEquals(List.of("1", "1"), at("c"));
    run(settle("2"));
    replicas.loop.elapse(100);
    TestReplica old = regions.leader;
    assertTrue(old.region.reconfiguration().transferLeader(replicas.others(old).getFirst().store));
    replicas.loop.until(() -> !old.serves());
    regions.leader = replicas.leader();
    assertEquals(List.of("2", "2"), at("a"));
    assertEquals(List.of("2", "2"), at("c"));
  }

  /** The others would never hear of it. */
  @Test
  void oneOfSeveralRegionsDoesNotChangeThemAlone() {
    regions.splitKnown("b");
    Step alone = new Step(Mode.EXCLUSIVE, tx -> {
      tx.region().settle(tx.region().settings().changedTo(Bytes.utf8("x")));
      return "";
    }, "a");
    regions.submitTo(bytes("a"), alone);
    replicas.loop.until(alone::isDone);
    assertInstanceOf(RegionFailure.EpochNotMatch.class, alone.failure);
    assertEquals(List.of("", ""), at("a"));
  }

  @Test
  void anOpenTransactionThatHasReadByOthersIsAConflict() {
    regions.splitKnown("b");
    OpenTransaction fresh = regions.coordinator.begin();
    OpenTransaction reads = regions.coordinator.begin();
    Step before = look("a");
    reads.submit(before);
    reads.flush();
    await(before);
    run(settle("1"));
    AtomicReference<Object> end = new AtomicReference<>();
    reads.commit(failure -> end.set(failure == null ? "committed" : failure));
    replicas.loop.until(() -> end.get() != null);
    assertInstanceOf(RegionFailure.Conflict.class, end.get());
    Step first = look("a");
    fresh.submit(first);
    fresh.flush();
    assertEquals(List.of("1", "1"), await(first));
    end.set(null);
    fresh.commit(failure -> end.set(failure == null ? "committed" : failure));
    replicas.loop.until(() -> end.get() != null);
    assertEquals("committed", end.get());
  }

  /** A node keeps the highest number that it has heard of, and this leader's change may still be lost. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRefusalNamesOnlyCommittedSettings(boolean meetsKeyOutside) {
    Function<Tx, Object> outdated = tx -> {
      if (meetsKeyOutside) throw KeyOutsideRegion.INSTANCE;
      tx.region().settings().expect(0);
      return "";
    };
    replicas.holds = message -> true;
    Step change = settle("1");
    regions.submitTo(bytes("a"), change);
    replicas.loop.until(() -> change.result != null);
    replicas.loop.elapse(5);
    assertEquals(new RegionFailure.NotLeader(0), refusalOf(outdated));

    replicas.holds = message -> false;
    replicas.release();
    await(change);
    SharedSettings named = switch (refusalOf(outdated)) {
      case RegionFailure.OtherSettings other -> other.current();
      case RegionFailure.EpochNotMatch(List<RegionRoute> _, SharedSettings settings) -> settings;
      default -> null;
    };
    assertEquals(new SharedSettings(1, Bytes.utf8("1")), named);
  }

  private RegionFailure refusalOf(Function<Tx, Object> body) {
    Step step = new Step(Mode.READ, body, "a");
    regions.submitTo(bytes("a"), step);
    replicas.loop.until(step::isDone);
    return step.failure;
  }

  @Test
  void theyHaveANumberThatRises() {
    run(settle("x"));
    run(settle("x"));
    Step look = new Step(Mode.READ, tx -> tx.region().settings(), "a");
    regions.submitTo(bytes("a"), look);
    assertEquals(new SharedSettings(2, Bytes.utf8("x")), await(look));
  }

  /** The key "~" lies behind the ordered ones, so the settings place it. */
  @Test
  void anOpenTransactionCannotGoOnByNewSettingsOnceItHasPlacedAKeyByTheOldOnes() {
    regions.splitKnown("b");
    OpenTransaction transaction = regions.coordinator.begin();
    Step before = look("~");
    transaction.submit(before);
    transaction.flush();
    await(before);
    run(settle("1"));
    run(look("a", "c"));
    Step after = look("a");
    transaction.submit(after);
    transaction.flush();
    replicas.loop.until(after::isDone);
    assertInstanceOf(RegionFailure.Conflict.class, after.failure);
  }
}
