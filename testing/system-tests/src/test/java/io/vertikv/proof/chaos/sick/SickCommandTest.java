package io.vertikv.proof.chaos.sick;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SickCommandTest {
  @Test
  void aCaseOfOneNodeRunsAtEachPlaceInEachLayoutAndAnotherCaseRunsOnce() {
    assertEquals(
        List.of("starved at the placement leader with gathered leaders",
            "starved at another node with gathered leaders", "starved at the placement leader with spread leaders",
            "starved at another node with spread leaders", "overload with spread leaders"),
        SickCommand.steps(List.of(SickCase.OVERLOAD, SickCase.STARVED), List.of("leader", "other"),
            List.of("gathered", "spread")).stream().map(SickTrial.Step::toString).toList());
  }
}
