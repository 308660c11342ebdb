package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Few seeds draw SQL, because it takes a minute of virtual time. */
@Tag("slow")
class SqlRunTest {
  @Test
  void transactionsAndChangesOfTheSchemaHoldUnderFaults() {
    SimPlan plan = new SimPlan(1, SimPlan.STEPS, Mutation.NONE, false, false, Set.of(SimFeature.SQL, SimFeature.MERGES),
        Set.of(SimFeature.SERVICE_CHECK, SimFeature.EVICTION));
    SimResult result = SimRun.run(plan);
    assertTrue(result.held(), () -> result.violation() + "\n" + plan.command());
    assertTrue(result.acted().contains(SimFeature.SQL));
  }
}
