package io.vertikv.proof.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.ProofMain;
import io.vertikv.server.shell.ExitCode;
import io.vertikv.server.shell.NodeServices;
import io.vertikv.tools.Commands;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class TrialCommandTest {
  private static final String ALIASES = "away-test bank-test chaos failover-test grow-test hot-test many-test rolling-test "
      + "upgrade-test kubernetes-test busy-test oracle-bench backup-test move-test crash-test differential-test lua-test "
      + "growth-bench lua-fuzz-test memory-test pause-test programs-test scale-bench compare-bench sim "
      + "push-down-test";

  private final CommandLine program = Commands.of(NodeServices.NONE, ProofMain.commands());

  private String run(int exitCode, String arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    assertEquals(exitCode, program.setOut(out).setErr(out).execute(arguments.split(" ")), text::toString);
    return text.toString();
  }

  @Test
  void everyTrialIsListedAndHasHelpAndAHiddenAlias() {
    String list = run(ExitCode.OK, "trial");
    String commands = run(ExitCode.OK, "--help");
    for (String alias : ALIASES.split(" ")) {
      String name = alias.replaceAll("-(test|bench)$", "");
      assertTrue(list.contains("\n  " + name + " "), name);
      assertTrue(run(ExitCode.OK, "trial " + name + " --help").contains("Usage: vertikv trial " + name + " "), name);
      assertTrue(run(ExitCode.OK, alias + " --help").contains("Usage: vertikv " + alias + " "), alias);
      assertFalse(commands.contains("\n  " + alias + " "), alias);
    }
  }

  @Test
  void aTrialRunsUnderBothNames() {
    assertEquals(run(ExitCode.OK, "sim --mutation list"), run(ExitCode.OK, "trial sim --mutation list"));
  }

  @Test
  void aWrongNameOrValueIsRefusedBeforeAnythingStarts() {
    assertTrue(run(ExitCode.USAGE, "trial nothing").contains("'nothing'"));
    assertTrue(run(ExitCode.USAGE, "trial grow --regions 1").contains("--regions = 1: must be from 2 to 900"));
    assertTrue(run(ExitCode.USAGE, "bank-test --clients 1001").contains("--clients = 1001: must be from 1 to 1000"));
    assertTrue(run(ExitCode.USAGE, "trial sim --seeds 0").contains("--seeds = 0: must be at least 1"));
    assertTrue(run(ExitCode.USAGE, "trial rolling --sync no").contains("--sync = no: must be one of always,"));
    assertTrue(run(ExitCode.USAGE, "trial scale --loops 2,0").contains("--loops = 0: must be from 1 to 16"));
  }

  @Test
  void volumeRefusesWrongSizesAndParts() {
    """
        --sizes 0                         | --sizes = 0.0: must be from 0.001 to 100000
        --sizes 10,1                      | --sizes = 1.0: must be at least 0.001 more than the size before it
        --probe-at 5                      | --probe-at = 5.0: must be one of the sizes
        --only get                        | --only = get: must be one of load, restart, scan, cold-get,
        --only reopen                     | the part reopen needs --baseline
        --baseline-up-to 1                | need --baseline
        --baseline x --baseline-up-to 0.5 | --baseline-up-to = 0.5: must be at least the first size
        --batch 0                         | --batch = 0: must be from 1 to 2000
        """.lines().map(line -> line.split(" +\\| ")).forEach(row -> {
      String said = run(ExitCode.USAGE, "trial volume " + row[0]);
      assertTrue(said.contains(row[1]), said);
    });
  }

  @Test
  void theSubcommandsOfScaleRefuseWrongSizesAndMisplacedOptions() {
    """
        regions --small 1                     | --small = 1: must be from 2 to 16383
        regions --large 16                    | --large = 16: must be from 17 to 16384
        regions --rounds 0                    | --rounds = 0: must be at least 1
        regions --seconds 0                   | --seconds = 0: must be at least 1
        regions --warm-up 0                   | --warm-up = 0: must be at least 1
        regions --keys 999                    | --keys = 999: must be from 1000 to 1000000
        regions --loops 2                     | Unknown option: '--loops'
        nodes --small 2                       | --small = 2: must be from 3 to 63
        nodes --small 12                      | --large = 12: must be from 13 to 64
        nodes --regions 84                    | --regions = 84: must be from 1 to 83
        nodes --clients 0                     | --clients = 0: must be from 1 to 100
        nodes --keys 1000 --clients 100       | --keys = 1000: must be at least 1200, one for each client
        routes --regions 16,0                 | --regions = 0: must be from 1 to 1000000
        --keys 5000 regions --rounds 0        | options must follow the word regions
        """.lines().map(line -> line.split(" +\\| ")).forEach(row -> {
      String said = run(ExitCode.USAGE, "trial scale " + row[0]);
      assertTrue(said.contains(row[1]), said);
    });
    assertTrue(
        run(ExitCode.USAGE, "scale-bench --only threads nodes --rounds 0").contains("must follow the word nodes"));
  }
}
