package io.vertikv.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.version.NodeVersion;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramRelayRuleTest {
  /** A store's id is the newest version of its program, and store 0 was never met. A relay that is no member admits nothing. */
  @ParameterizedTest
  @CsvSource({"40, 40, 99, true", "40, 30, 30, true", "30, 40, 30, true", "40, 30, 40, false", "30, 40, 40, false",
      "40, 30, 99, false", "40, 0, 30, false", "0, 40, 30, false"})
  void differentProgramsAreJoinedOnlyIfTheClusterAdmitsBoth(int origin, int target, int admittedFrom, boolean allowed) {
    ProgramRelayRule rule = new ProgramRelayRule(
        store -> store == 0 ? Optional.empty() : Optional.of(new NodeVersion("", (int) store)),
        program -> program.newest() >= admittedFrom);
    assertEquals(allowed, rule.allows(origin, target));
  }
}
