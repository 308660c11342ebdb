package io.vertikv.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.cluster.StoreLife;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.ordered.OrderedKeys;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Five stores in three zones, and a gateway. */
class RulePagesTest {
  private ClusterState record = ClusterState.EMPTY;

  @BeforeEach
  void registerStores() {
    for (int id = 1; id <= 6; id++)
      record = record.apply(new ClusterCommand.PutStore(id, new StoreAddresses("host" + id, "", ""),
          StoreLabels.of("zone", id == 6 ? "edge" : "z" + id % 3), id == 6)).state();
  }

  private static PlacementQuestion question(String query) {
    Map<String, String> given = new HashMap<>();
    for (String each : query.split("&", -1)) given.put(each.split("=", 2)[0], each.split("=", 2)[1]);
    return new PlacementQuestion(true, "", given);
  }

  private String made(RulePages.Change change) {
    if (change.objection().isEmpty()) record = record.apply(change.command()).state();
    return change.objection().orElse("done");
  }

  private void put(String query, String expected) {
    String said = made(RulePages.put(question(query), record));
    assertTrue(said.contains(expected), said);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      all=true          | all
      prefix=user/      | raw prefix "user/"
      prefix=\\x00\\xff | raw prefix "\\x00\\xff"
      prefix=\\xff      | raw prefix "\\xff"
      from=a&to=c       | raw from "a" to "c"
      from=a            | raw from "a"
      tikv-prefix=a     | tikv prefix "a"
      tikv-from=a       | tikv from "a"
      tikv-to=c         | tikv from "" to "c"
      tag=foo           | slot 12182
      slots=0-255       | slots 0-255
      slots=256-16383   | slots 256-16383
      """)
  void aRangeIsListedAsItWasGiven(String query, String listed) {
    RuleRange range = RuleRange.of(question(query));
    assertEquals(listed, range.text());
    assertEquals(range, RuleRange.of(question(range.parameters().stream()
        .map(each -> each.getKey() + "=" + each.getValue()).collect(Collectors.joining("&")))));
  }

  @Test
  void aRuleForRawKeysEndsBeforeTheTikvKeysOrSaysThatItDoesNot() {
    RuleRange raw = RuleRange.of(question("from=a"));
    assertEquals(RuleRange.of(question("tikv-from=")).start(), raw.end());
    assertEquals("raw from \"a\", and all tikv keys", new RuleRange(raw.start(), Bytes.EMPTY).text());
  }

  @Test
  void aPrefixCoversItsKeysAndNoOthers() {
    RuleRange range = RuleRange.of(question("prefix=b"));
    KeyRange keys = new KeyRange(range.start().array(), range.end().array());
    for (String key : List.of("a", "az", "b", "b\0", "bz", "c"))
      assertEquals(key.startsWith("b"), keys.contains(OrderedKeys.RAW.place(key.getBytes(StandardCharsets.UTF_8))),
          key);
  }

  @ParameterizedTest
  @ValueSource(strings = {"name=r", "name=r&all=true&tag=a", "name=r&slots=9-3", "name=r&slots=16384", "all=true",
      "name=r&from=b&to=a", "name=r&prefix=a\\n", "name=r&all=true&replicas=10", "name=r&all=true&on=zone=",
      "name=r&all=true&leader==a", "name=r&all=true&priority=-1"})
  void whatIsNoRuleIsRefused(String query) {
    assertThrows(IllegalArgumentException.class, () -> RulePages.put(question(query), record));
  }

  @Test
  void aRuleThatTheStoresCannotMeetNeedsForce() {
    put("name=r&prefix=a&replicas=6", "needs 6 stores, and only 5");
    put("name=r&prefix=a&leader=zone=edge", "no store has the labels zone=edge");
    put("name=r&prefix=a&replicas=6&force=true", "done");
  }

  @Test
  void aRuleThatNeedsAStoreWhichIsBeingRemovedNeedsForce() {
    record = record.apply(new ClusterCommand.ChangeLife(3, StoreLife.REMOVING)).state();
    put("name=r&prefix=a&replicas=5", "needs 5 stores, and only 4");
    put("name=r&prefix=a&on=zone!=z1", "needs 3 stores, and only 2");
    put("name=r&prefix=a&leader=zone=z0", "no store has the labels zone=z0");
  }

  @Test
  void aChangeThatMakesKeysLessSafeNeedsForce() {
    put("name=r&prefix=a&replicas=2", "from 3 to 2");
    put("name=r&prefix=a&on=zone!=z0", "over 2 instead of 3 values of the label zone");
    put("name=r&prefix=a&replicas=5&leader=zone=z0", "done");
    put("name=r&prefix=ab&replicas=5", "from 5 to 3");
    put("name=inner&prefix=ab&priority=200", "from 5 to 3");
    put("name=everything&all=true&leader=zone=z1", "done");
    assertTrue(made(RulePages.remove(question("name=r"), record)).contains("from 5 to 3"));
    assertEquals("done", made(RulePages.remove(question("name=r&force=true"), record)));
  }

  @Test
  void rulesThatOverlapNeedDifferentPriorities() {
    put("name=r&from=a&to=c", "done");
    put("name=next&prefix=c", "done");
    put("name=inner&prefix=b&force=true", "same priority");
    put("name=inner&prefix=b&priority=101", "done");
  }
}
