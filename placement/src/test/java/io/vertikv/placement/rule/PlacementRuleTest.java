package io.vertikv.placement.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementRuleTest {
  private static final List<Demand> THREE = List.of(Demand.voters(3, List.of()));

  private static PlacementRule rule(String id, String start, String end, int priority) {
    return new PlacementRule(id, Bytes.utf8(start), Bytes.utf8(end), priority, THREE);
  }

  @Test
  void theCoveringRuleWithTheHighestPriorityHolds() {
    RuleBook book = RuleBook.EMPTY.with(rule("all", "", "", 1)).with(rule("c-f", "c", "f", 5))
        .with(rule("d-e", "d", "e", 3));
    assertEquals("all", book.covering(Bytes.utf8("a"), Bytes.utf8("b")).id());
    assertEquals("c-f", book.covering(Bytes.utf8("d"), Bytes.utf8("e")).id());
    assertEquals("all", book.covering(Bytes.utf8("b"), Bytes.utf8("d")).id(), "only partly in c-f");
    assertEquals("all", book.covering(Bytes.utf8("d"), Bytes.EMPTY).id(), "to the end of the key space");
    assertNull(book.without("all").covering(Bytes.utf8("a"), Bytes.utf8("b")));
  }

  @Test
  void aRegionThatARuleBeginsOrEndsInIsToBeSplitThere() {
    RuleBook book = RuleBook.EMPTY.with(rule("c-f", "c", "f", 5));
    assertEquals(Bytes.utf8("c"), book.edgeWithin(Bytes.EMPTY, Bytes.EMPTY));
    assertEquals(Bytes.utf8("f"), book.edgeWithin(Bytes.utf8("c"), Bytes.EMPTY));
    assertNull(book.edgeWithin(Bytes.utf8("c"), Bytes.utf8("f")));
  }

  @Test
  void nonsenseIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> rule("x", "b", "b", 1));
    assertThrows(IllegalArgumentException.class, () -> rule("", "a", "b", 1));
    assertThrows(IllegalArgumentException.class, () -> new PlacementRule("x", Bytes.EMPTY, Bytes.EMPTY, 1, List.of()));
    Demand followers = new Demand(DemandRole.FOLLOWER, 3, List.of(), List.of());
    assertThrows(IllegalArgumentException.class,
        () -> new PlacementRule("x", Bytes.EMPTY, Bytes.EMPTY, 1, List.of(followers)));
    assertThrows(IllegalArgumentException.class, () -> new Demand(DemandRole.LEADER, 2, List.of(), List.of()));
    assertThrows(IllegalArgumentException.class, () -> new LabelConstraint("zone", LabelConstraint.Test.IN, List.of()));
    assertThrows(IllegalArgumentException.class, () -> StoreLabels.of("zone", "with space"));
  }

  @Test
  void constraintsReadLabels() {
    StoreLabels ssd = StoreLabels.of("disk", "ssd");
    assertTrue(LabelConstraint.in("disk", "ssd", "nvme").allows(ssd));
    assertFalse(new LabelConstraint("disk", LabelConstraint.Test.NOT_IN, List.of("ssd")).allows(ssd));
    assertTrue(new LabelConstraint("disk", LabelConstraint.Test.EXISTS, List.of()).allows(ssd));
    assertTrue(new LabelConstraint("gpu", LabelConstraint.Test.ABSENT, List.of()).allows(ssd));
    assertTrue(new LabelConstraint("disk", LabelConstraint.Test.NOT_IN, List.of("ssd")).allows(StoreLabels.NONE));
  }

  @Test
  void anotherZoneOutweighsAnyNumberOfRacks() {
    List<String> levels = List.of("zone", "rack");
    String[] a = Isolation.place(StoreLabels.of("zone", "1", "rack", "1"), levels);
    String[] otherRack = Isolation.place(StoreLabels.of("zone", "1", "rack", "2"), levels);
    String[] otherZone = Isolation.place(StoreLabels.of("zone", "2", "rack", "1"), levels);
    String[] unknown = Isolation.place(StoreLabels.NONE, levels);
    assertEquals(0, Isolation.between(a, a));
    assertEquals(1, Isolation.between(a, otherRack));
    assertEquals(100, Isolation.between(a, otherZone));
    assertEquals(0, Isolation.between(unknown, unknown), "an unknown place is not another one");
    assertEquals(200, Isolation.most(2, levels));
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';',
      value = {"zone=a,b; true; false", "zone!=a; false; true", "zone; true; false", "!zone; false; true"})
  void aConstraintIsPrintedAsItWasWrittenAndJudgesStoresWithAndWithoutTheLabel(String text, boolean with,
      boolean without) {
    LabelConstraint constraint = LabelConstraint.parse(text);
    assertEquals(text, constraint.text());
    assertEquals(with, constraint.allows(StoreLabels.of(Map.of("zone", "a"))));
    assertEquals(without, constraint.allows(StoreLabels.NONE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "!", "=a", "!=a", "zone=", "zone=a,", "!zone=a", "zone==a"})
  void aConstraintWithoutALabelOrValueIsRefused(String text) {
    assertThrows(IllegalArgumentException.class, () -> LabelConstraint.parse(text));
  }

  private static void refused(String reason, Executable make) {
    String said = assertThrows(IllegalArgumentException.class, make).getMessage();
    assertTrue(said.contains(reason), said);
  }

  private static PlacementRule ofAllKeys(List<Demand> demands) {
    return new PlacementRule("x", Bytes.EMPTY, Bytes.EMPTY, 1, demands);
  }

  @Test
  void whatExceedsALimitIsRefusedWithThatLimit() {
    String longKey = "k".repeat(PlacementRule.KEY_BYTES_MAX + 1);
    refused("key too long", () -> rule("x", longKey, "", 1));
    refused("key too long", () -> rule("x", "", longKey, 1));
    refused("priority", () -> rule("x", "", "", -1));
    refused("priority", () -> rule("x", "", "", PlacementRule.PRIORITY_MAX + 1));
    refused("1 to 63", () -> rule("x".repeat(StoreLabels.CHARACTERS_MAX + 1), "", "", 1));
    refused("1 to 8 demands", () -> ofAllKeys(Collections.nCopies(9, Demand.voters(1, List.of()))));
    Demand leader = new Demand(DemandRole.LEADER, 1, List.of(), List.of());
    Demand learners = new Demand(DemandRole.LEARNER, 5, List.of(), List.of());
    refused("more than one leader", () -> ofAllKeys(List.of(leader, leader)));
    refused("more than 9", () -> ofAllKeys(List.of(leader, Demand.voters(9, List.of()))));
    refused("more than 9", () -> ofAllKeys(List.of(leader, learners, learners)));
    refused("1 to 9", () -> Demand.voters(0, List.of()));
    refused("1 to 9", () -> Demand.voters(10, List.of()));
    refused("9 constraints",
        () -> new Demand(DemandRole.VOTER, 1, Collections.nCopies(9, LabelConstraint.parse("ssd")), List.of()));
    refused("33 values", () -> LabelConstraint.parse("zone=a" + ",a".repeat(LabelConstraint.VALUES_MAX)));
    refused("more than 16", () -> StoreLabels.of(
        IntStream.rangeClosed(0, StoreLabels.LABELS_MAX).boxed()
            .collect(Collectors.toMap(i -> "label" + i, _ -> "a"))));
    refused("more than 256", () -> new RuleBook(new TreeMap<>(IntStream.rangeClosed(0, RuleBook.RULES_MAX)
        .mapToObj(i -> rule("r" + i, "", "", 1)).collect(Collectors.toMap(PlacementRule::id, rule -> rule)))));
  }

  @ParameterizedTest
  @CsvSource({"a, c, false", "a, d, true", "e, '', true", "f, '', false", "'', '', true"})
  void rulesThatOnlyTouchDoNotOverlap(String start, String end, boolean overlaps) {
    PlacementRule other = rule("other", start, end, 1);
    assertEquals(overlaps, rule("c-f", "c", "f", 1).overlaps(other));
    assertEquals(overlaps, other.overlaps(rule("c-f", "c", "f", 1)));
  }

  @Test
  void theLeastEdgeOfAllRulesComesFirst() {
    RuleBook book = RuleBook.EMPTY.with(rule("a", "m", "p", 1)).with(rule("b", "c", "x", 1));
    assertEquals(Bytes.utf8("c"), book.edgeWithin(Bytes.EMPTY, Bytes.EMPTY));
  }

  @Test
  void theOnlyVoterOfARuleStaysWhereItsLeaderMustBe() {
    List<LabelConstraint> home = List.of(LabelConstraint.in("zone", "home"));
    PlacementRule single = ofAllKeys(PlacementRule.demands(1, List.of(), home, List.of()));
    assertEquals(List.of(new Demand(DemandRole.LEADER, 1, home, List.of())), single.withLeaderAnywhere());
    assertEquals(THREE, ofAllKeys(THREE).withLeaderAnywhere());
  }
}
