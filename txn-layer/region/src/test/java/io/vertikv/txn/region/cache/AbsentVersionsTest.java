package io.vertikv.txn.region.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class AbsentVersionsTest {
  private static final byte[] KEY = key(-1);
  private static final int MANY = (int) (AbsentVersions.BYTES_MAX / AbsentVersions.ENTRY_BYTES);

  private final CacheBudget budget = new CacheBudget(16 * AbsentVersions.BYTES_MAX);
  private final AbsentVersions versions = new AbsentVersions(budget, new SplittableRandom(1));

  private static byte[] key(int number) { return ("k" + number).getBytes(UTF_8); }

  private static void fill(AbsentVersions table) { for (int i = 0; i < MANY; i++) table.watch(key(i)); }

  @Test
  void aKeyOfTheTableKeepsItsVersionWhileOthersAreDeleted() {
    long version = versions.watch(KEY);
    versions.replaceCommon();
    assertEquals(version, versions.watch(KEY));
    assertNotEquals(version, versions.watch(key(0)));
  }

  @Test
  void aDisplacedKeyKeepsItsVersionOnlyWhileNothingIsDeleted() {
    long version = versions.watch(KEY);
    fill(versions);
    assertFalse(versions.has(KEY));
    assertEquals(version, versions.watch(KEY));
    fill(versions);
    versions.replaceCommon();
    assertNotEquals(version, versions.watch(KEY));
  }

  @Test
  void theRegionsOfAStoreShareTheirMemory() {
    AbsentVersions second = new AbsentVersions(budget, new SplittableRandom(2));
    fill(versions);
    fill(second);
    assertTrue(budget.usedBytes() <= AbsentVersions.BYTES_MAX + AbsentVersions.BYTES_MIN);
    assertTrue(second.has(key(MANY - 100)));
    versions.trim();
    fill(second);
    assertTrue(second.has(key(MANY / 2)));
    versions.clear();
    second.clear();
    assertEquals(0, budget.usedBytes());
  }
}
