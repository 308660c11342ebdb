package io.vertikv.proof.differential.trial;

import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial differential}. */
@Command(name = "differential", header = "Compare one region, many regions and a real Redis.",
    description = "Sends random pipelines of all commands to a single node, to three nodes whose regions split and move meanwhile, "
        + "and to a redis-server where one is installed. Every reply must be the same.")
public final class DifferentialCommand extends TrialCommand {
  @Option(names = "--minutes", paramLabel = "M", defaultValue = "1",
      description = "Begin no round after so many minutes. Default: ${DEFAULT-VALUE}.")
  private double minutes;

  @Option(names = "--rounds", paramLabel = "N",
      description = "At most so many rounds. Default: as many as there is time for.")
  private Long rounds;

  @Option(names = "--observed-rounds", paramLabel = "N", defaultValue = "30",
      description = "So many rounds on each set of nodes compare what other clients see: messages, wake-ups, invalidations and logs. Default: ${DEFAULT-VALUE}.")
  private int observedRounds;

  @Option(names = "--seed", paramLabel = "SEED",
      description = "What the first round is drawn from; the next one has the next seed. Default: a new one.")
  private Long seed;

  @Option(names = "--redis", paramLabel = "HOST:PORT",
      description = "Compare with this server, which must be Redis 7.2, AND EMPTY IT. Default: a redis-server 7.2 of the PATH is started, where there is one.")
  private String redis;

  @Option(names = "--go-on", description = "Go on after a difference, and report each command once.")
  private boolean goesOn;

  @Option(names = "--newer",
      description = "Only what Redis has learnt since 7.2; --redis must then be a Redis 8.8 or later.")
  private boolean newer;

  @Option(names = "--types", split = ",", paramLabel = "TYPE",
      description = "With --newer, only these module types, named as TYPE answers.")
  private List<String> types = List.of();

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    check(minutes > 0, "--minutes = " + minutes + ": must be more than 0");
    checkAtLeast("--rounds", rounds, 1);
    check(observedRounds >= 0, "--observed-rounds = " + observedRounds + ": must not be negative");
    DifferentialPlan plan = new DifferentialPlan(seedOrNew(seed),
        rounds == null ? Long.MAX_VALUE : rounds, observedRounds, (long) (minutes * 60), address(), goesOn, newer,
        types.stream().map(this::type).toList());
    return DifferentialTest.run(plan, out);
  }

  private TestedType type(String name) {
    check(newer, "--types needs --newer");
    Optional<TestedType> type = TestedTypes.named(name);
    check(type.isPresent(),
        "--types = " + name + ": must be among " + TestedTypes.ALL.stream().map(TestedType::name).toList());
    return type.orElseThrow();
  }

  private Optional<InetSocketAddress> address() {
    if (redis == null) return Optional.empty();
    check(redis.matches(".+:[0-9]{1,5}"), "--redis = " + redis + ": must be host:port");
    int colon = redis.lastIndexOf(':');
    return Optional.of(new InetSocketAddress(redis.substring(0, colon), Integer.parseInt(redis.substring(colon + 1))));
  }
}
