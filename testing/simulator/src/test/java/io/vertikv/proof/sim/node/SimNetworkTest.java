package io.vertikv.proof.sim.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.Focus;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.profile.Swarm;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SimNetworkTest {
  private static final List<Integer> REQUESTS = IntStream.range(0, 50).boxed().toList();

  private final SimRandom random = new SimRandom(1);
  private final SimScheduler time = new SimScheduler(random.of("ties"));

  /** A leader refuses requests that overtake each other, so the clients of a healed cluster would be served only by chance. */
  @Test
  void reorderingEndsWithTheOtherFaults() {
    EnumSet<SimFeature> features = EnumSet.of(SimFeature.REORDERING);
    Swarm swarm = new Swarm(random, Focus.NONE, features, EnumSet.complementOf(features), false);
    SimNetwork network = new SimNetwork(time, random.of("network"), new FaultProfile(random, swarm, Focus.NONE));
    assertNotEquals(REQUESTS, arrivals(network));

    network.calm();

    assertEquals(REQUESTS, arrivals(network));
  }

  private List<Integer> arrivals(SimNetwork network) {
    List<Integer> arrived = new ArrayList<>();
    for (int request : REQUESTS) network.sendOnce(1, 2, () -> arrived.add(request), () -> fail("a request is lost"));
    while (arrived.size() < REQUESTS.size()) time.step();
    return arrived;
  }
}
