package io.vertikv.proof.differential;

import io.vertikv.server.node.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code vertikv differential-test}. */
@Command(name = "differential-test", hidden = true, sortOptions = false,
    header = "Compare one region, many regions and a real Redis.",
    description = "Sends random pipelines of all commands to a single node, to three nodes whose regions split and move meanwhile, "
        + "and to a redis-server where one is installed. Every reply must be the same.")
public final class DifferentialCommand implements Callable<Integer> {
  @CommandLine.Spec
  private CommandSpec spec;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  private boolean help;

  @Option(names = "--minutes", paramLabel = "M", defaultValue = "1",
      description = "Begin no round after so many minutes. Default: ${DEFAULT-VALUE}.")
  private double minutes;

  @Option(names = "--rounds", paramLabel = "N",
      description = "At most so many rounds. Default: as many as there is time for.")
  private Long rounds;

  @Option(names = "--seed", paramLabel = "SEED",
      description = "What the first round is drawn from; the next one has the next seed. Default: a new one.")
  private Long seed;

  @Option(names = "--redis", paramLabel = "HOST:PORT",
      description = "Compare with this server, which must be Redis 7.2, AND EMPTY IT. Default: a redis-server 7.2 of the PATH is started, where there is one.")
  private String redis;

  @Option(names = "--go-on", description = "Go on after a difference, and report each command once.")
  private boolean goesOn;

  @Option(names = "--newer",
      description = "Only what Redis has learnt since 7.2; --redis must then be a Redis 8.4 or later.")
  private boolean newer;

  @Override
  public Integer call() throws IOException, InterruptedException {
    check(minutes > 0, "--minutes = " + minutes + ": must be more than 0");
    check(rounds == null || rounds > 0, "--rounds = " + rounds + ": must be at least 1");
    PrintWriter out = spec.commandLine().getOut();
    DifferentialPlan plan = new DifferentialPlan(seed == null ? new Random().nextInt(Integer.MAX_VALUE) : seed,
        rounds == null ? Long.MAX_VALUE : rounds, (long) (minutes * 60), address(), goesOn, newer);
    return DifferentialTest.run(plan, out) ? ExitCode.OK : ExitCode.FAILED;
  }

  private Optional<InetSocketAddress> address() {
    if (redis == null) return Optional.empty();
    check(redis.matches(".+:[0-9]{1,5}"), "--redis = " + redis + ": must be host:port");
    int colon = redis.lastIndexOf(':');
    return Optional.of(new InetSocketAddress(redis.substring(0, colon), Integer.parseInt(redis.substring(colon + 1))));
  }

  private void check(boolean right, String otherwise) {
    if (!right) throw new CommandLine.ParameterException(spec.commandLine(), otherwise);
  }
}
