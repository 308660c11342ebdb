package io.vertikv.proof.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.clients.RedisCliOutput;
import io.vertikv.proof.pages.Page.Step;
import io.vertikv.proof.pages.Terminal.Job;
import io.vertikv.proof.run.ChaosPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tutorial's commands on free ports, and compares their output with the page. */
@Tag("slow")
class TutorialTest {
  private static final int NODES = 3;
  private static final int KILLED = 137;

  @Test
  void eachCommandPrintsWhatThePageShows(@TempDir Path folder) throws Exception {
    List<Step> steps = Page.of("docs/start/tutorial.md").steps();
    assertTrue(steps.size() > 10, "only these steps were found: " + steps);
    try (Terminal terminal = new Terminal(folder)) {
      prepare(terminal);
      List<Job> nodes = new ArrayList<>();
      for (Step step : steps) {
        if (step.command().startsWith("vertikv start")) {
          nodes.add(terminal.start(step.command()));
          if (nodes.size() >= NODES) for (Job node : nodes) node.await("Ready after", 1);
          continue;
        }
        assertEquals(stablePart(step, step.output()), stablePart(step, terminal.run(step.command())), step.command());
        if (step.command().startsWith("kill")) assertEquals(KILLED, nodes.getFirst().awaitEnd());
      }
    }
  }

  private static void prepare(Terminal terminal) throws IOException {
    List<ChaosPorts> ports = ChaosPorts.free(NODES);
    for (int i = 0; i < NODES; i++) {
      terminal.replace("700" + (i + 1), ports.get(i).redis());
      terminal.replace("1000" + (i + 1), ports.get(i).admin());
      terminal.replace("1700" + (i + 1), ports.get(i).node());
    }
    terminal.use(ports.getFirst().redis(), ports.getFirst().admin());
    // The page shows replies as redis-cli prints them on a terminal.
    terminal.replace("redis-cli", "redis-cli --no-raw");
    // On a busy machine an election may take longer than the default wait.
    terminal.export("VERTIKV_REGION_LEADER_WAIT", "1m");
  }

  /** Of the table of regions only the slots are the same in every run. redis-cli adds a line with the time of a slow reply. */
  private static List<String> stablePart(Step step, String output) {
    boolean regions = step.command().startsWith("vertikv ctl regions");
    return RedisCliOutput.withoutTimes(output).lines()
        .map(line -> regions ? line.split(" +")[1] : line).toList();
  }
}
