package io.vertikv.proof.differential.trial;

import io.vertikv.proof.differential.Match;
import io.vertikv.proof.differential.Nodes;
import io.vertikv.proof.differential.ObservedMatch;
import io.vertikv.proof.differential.ObservedRound;
import io.vertikv.proof.differential.Round;
import io.vertikv.proof.differential.SeedRange;
import io.vertikv.proof.differential.Server;
import io.vertikv.proof.differential.Shrinker;
import io.vertikv.proof.differential.generate.RoundGenerator;
import io.vertikv.proof.generate.CommandLines;
import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.RedisProcess;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Plays rounds until two servers differ or time is over. */
public final class DifferentialTest {
  private static final int NODES = 3;
  private static final int PATIENCE_MILLIS = 20_000;
  /** What is silent is silent for ever; what is slow was seen before. */
  private static final int PATIENCE_AGAIN_MILLIS = 4_000;
  private static final double OURS = 0.15;
  private static final double OURS_WITHOUT_REDIS = 0.5;
  private static final long SHOWN_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int AGAIN = 5;
  private static final int REGIONS_MAX = 64;
  private static final int REFUSED_FEW = 3;
  private static final double REFUSED_SHARE_MAX = 0.02;

  /** The users of the production shape, so that AUTH, HELLO and ACL have the same replies. */
  private static final String[] USERS_OF_REDIS = {"--requirepass", Credentials.DEFAULT.password(), "--user",
      Credentials.APP.user(), "on", ">" + Credentials.APP.password(), "~*", "&*", "+@all"};

  private final DifferentialPlan plan;
  private final Shape shape;
  private final PrintWriter out;
  private final CommandLines commands = new CommandLines();
  private final Map<String, Integer> refused = new TreeMap<>();
  /** Commands whose replies have differed. */
  private final Set<String> differing = new TreeSet<>();
  private final long beganNanos = System.nanoTime();
  private long playedNanos;
  private long rounds;
  private long requests;
  /** The module types that take turns with the newer commands of Redis itself. */
  private final List<TestedType> types = new ArrayList<>();

  private DifferentialTest(DifferentialPlan plan, PrintWriter out) {
    this.plan = plan;
    // A Redis that the user has named keeps its own users.
    this.shape = plan.redis().isPresent() ? Shape.OPEN : Shape.PRODUCTION;
    this.out = out;
  }

  /** True when all replies were the same. */
  public static boolean run(DifferentialPlan plan, PrintWriter out) throws IOException, InterruptedException {
    return new DifferentialTest(plan, out).run();
  }

  private boolean run() throws IOException, InterruptedException {
    Optional<Path> installed = plan.redis().isPresent() || plan.newer()
        ? Optional.empty()
        : PeerProgram.REDIS_7_2.installed();
    if (plan.redis().isEmpty() && installed.isEmpty())
      say("NOT COMPARED WITH REDIS: %s", plan.newer() ? "--newer needs --redis" : PeerProgram.REDIS_7_2.missing());
    try (RedisProcess redis = installed.isPresent() ? RedisProcess.start(installed.get(), USERS_OF_REDIS) : null) {
      List<Server> lasting = new ArrayList<>();
      if (redis != null) lasting.add(new Server("redis", List.of(redis.address()), shape.login(), true));
      plan.redis().ifPresent(address -> lasting.add(new Server("redis", List.of(address), shape.login(), true)));
      while (isTime()) play(SeedRange.of(seed()), lasting);
    }
    if (!differing.isEmpty()) say("DIFFERENT: %s", differing);
    return differing.isEmpty() && !refusesOften();
  }

  private boolean isTime() {
    boolean ended = !differing.isEmpty() && !plan.goesOn();
    return !ended && rounds < plan.rounds() && playedNanos < TimeUnit.SECONDS.toNanos(plan.seconds());
  }

  /** Of the next round. */
  private long seed() { return plan.seed() + rounds; }

  /** To its end, or until there are so many regions that splits would change little. */
  private void play(SeedRange stretch, List<Server> others) throws IOException, InterruptedException {
    // In half of the ranges the single node is the simplest case, which the cluster must equal.
    Shape single = stretch.splitsAll() ? shape : shape.withLoops(1).withRegions(1).withoutLease();
    try (Nodes one = Nodes.start(single, 1, stretch.settings());
        Nodes many = Nodes.start(shape, NODES, stretch.settings())) {
      List<Server> servers = new ArrayList<>(others);
      servers.add(new Server(stretch.splitsAll() ? "one node" : "one region", one.doors(), shape.login(), false));
      servers.add(new Server("many regions", many.doors(), shape.login(), false));
      say("%5.0f s  from seed %d on: %s%s", seconds(), seed(),
          servers.stream().map(Server::name).collect(Collectors.joining(", ")),
          stretch.keepsHistory() ? "; with history" : "");
      if (!plan.newer()) observe(servers);
      playWithChurn(stretch, servers, one, many);
    }
  }

  /** Before the regions begin to move, because events and the order of blocked clients are promised only without that. */
  private void observe(List<Server> servers) throws IOException {
    ObservedMatch match = new ObservedMatch(servers, PATIENCE_MILLIS);
    long count = Math.min(plan.rounds() - rounds, plan.observedRounds());
    for (long seed = seed(); seed < seed() + count && isTime(); seed++) {
      ObservedRound round = ObservedRound.of(seed);
      Optional<String> difference = match.play(round);
      if (difference.isEmpty()) continue;
      differing.add(round.subject().name());
      say("%nOBSERVERS SEE DIFFERENT THINGS, seed %d:%n%s", seed, difference.get());
      say("once more: vertikv trial differential --seed %d --rounds 1", seed);
    }
    if (differing.isEmpty()) say("%5.0f s  %d rounds with observers, who have seen the same", seconds(), count);
  }

  private void playWithChurn(SeedRange stretch, List<Server> servers, Nodes one, Nodes many) throws IOException {
    try (RegionChurn _ = stretch.splitsAll() ? RegionChurn.in(one.adminPort(), shape.login(), seed()) : null;
        RegionChurn unrest = RegionChurn.in(many.adminPort(), shape.login(), seed())) {
      Match match = new Match(servers, commands);
      if (plan.newer()) chooseTypes(match);
      long shownNanos = System.nanoTime();
      while (isTime() && SeedRange.of(seed()).equals(stretch) && unrest.regions() < REGIONS_MAX) {
        long beganNanos = System.nanoTime();
        play(match);
        playedNanos += System.nanoTime() - beganNanos;
        if (System.nanoTime() - shownNanos < SHOWN_NANOS) continue;
        shownNanos = System.nanoTime();
        progress(unrest);
      }
      progress(unrest);
    }
  }

  private void chooseTypes(Match match) throws IOException {
    types.clear();
    for (TestedType type : plan.types().isEmpty() ? TestedTypes.ALL : plan.types()) {
      if (!type.isComparedWithRedis() && plan.types().isEmpty()) continue;
      String command = TestedType.words(type.sample().getFirst(), "", "").getFirst();
      if (match.firstKnows(command, PATIENCE_MILLIS)) types.add(type);
      else if (plan.types().isEmpty()) say("%s IS NOT COMPARED: this Redis has no %s", type.name(), command);
      else throw new TrialFailed("this Redis has no " + command);
    }
  }

  private Round draw(Match match) {
    if (!plan.newer()) return RoundGenerator.round(seed(), match.hasRedis() ? OURS : OURS_WITHOUT_REDIS, commands);
    int turn = Math.floorMod(seed(), types.size() + (plan.types().isEmpty() ? 1 : 0));
    return turn < types.size()
        ? RoundGenerator.ofType(types.get(turn), seed(), commands)
        : RoundGenerator.newer(seed(), commands);
  }

  private void play(Match match) {
    Round round = draw(match);
    Match.Result result = match.play(round, PATIENCE_MILLIS);
    rounds++;
    requests += round.pipelines().stream().mapToLong(each -> each.requests().size()).sum();
    result.refused().forEach(word -> refused.merge(word, 1, Integer::sum));
    if (result.difference().isEmpty()) return;
    String command = commands.nameOf(result.difference().get().verdict().request());
    if (differing.add(command)) report(round, result.difference().get(), match);
    else say("%nDIFFERENT again, seed %d: %s", round.seed(), result.difference().get());
  }

  /** A client may be asked to come again now and then, while a region is between two leaders. */
  private boolean refusesOften() {
    int later = refused.getOrDefault("TRYAGAIN", 0);
    boolean often = later > REFUSED_FEW && later > rounds * REFUSED_SHARE_MAX;
    if (often) say("TRYAGAIN ended %d of %d rounds", later, rounds);
    return often;
  }

  private void progress(RegionChurn unrest) {
    String replies = differing.isEmpty() ? "the same replies" : "different replies to " + differing;
    say("%5.0f s  %,d rounds, %,d commands, %s; %d regions after %d splits and moves; not to the end %s",
        seconds(), rounds, requests, replies, unrest.regions(), unrest.deeds(), refused);
  }

  private void report(Round round, Match.Difference seen, Match match) {
    say("%nDIFFERENT in round %d, seed %d: %s", rounds, round.seed(), seen);
    boolean again = false;
    for (int i = 0; i < AGAIN && !again; i++)
      again = match.play(round, PATIENCE_AGAIN_MILLIS).difference().isPresent();
    if (again) {
      Round shortest = Shrinker.shortest(round, each -> match.play(each, PATIENCE_AGAIN_MILLIS).difference()
          .filter(other -> other.isSilence() == seen.isSilence()).isPresent());
      say("%nthe shortest that still differs:%n%n%s", shortest);
      match.play(shortest, PATIENCE_AGAIN_MILLIS).difference().ifPresent(last -> say("%s", last));
    } else {
      say("%nnot seen again in %d tries; all of the round:%n%n%s", AGAIN, round);
    }
    say("%nonce more: vertikv trial differential --seed %d --rounds 1%s", round.seed(),
        plan.newer() ? ", and the other options of this run" : "");
  }

  private double seconds() { return (System.nanoTime() - beganNanos) / 1e9; }

  private void say(String format, Object... arguments) {
    out.printf(format + "%n", arguments);
  }
}
