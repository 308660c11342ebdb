package io.vertikv.proof.differential.generate;

import io.vertikv.proof.differential.Pipeline;
import io.vertikv.proof.differential.Round;
import io.vertikv.proof.differential.Rules;
import io.vertikv.proof.differential.ScriptedCommand;
import io.vertikv.proof.differential.SeedRange;
import io.vertikv.proof.generate.CommandGenerator;
import io.vertikv.proof.generate.CommandLines;
import io.vertikv.proof.generate.CommandLines.CommandLine;
import io.vertikv.proof.generate.StreamWords;
import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.proof.generate.UserWords;
import io.vertikv.proof.generate.WordGenerator;
import io.vertikv.redis.command.CommandSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Draws what the clients of a round send. The same seed draws the same. */
public final class RoundGenerator {
  private static final int CLIENTS_MAX = 3;
  private static final int PIPELINES_MAX = 16;
  private static final int SHORT = 12;
  private static final int LONG = 80;
  /** These would leave little to compare, were they as frequent as all others. */
  private static final Set<String> RARE = Set.of("FLUSHALL", "FLUSHDB", "SWAPDB", "EXEC", "DISCARD", "WATCH",
      "QUIT",
      "RESET", "AUTH", "SELECT", "COMMIT", "ROLLBACK", "RAW.DELRANGE");
  /** These stand where they are put: all others may come anywhere. */
  private static final Set<String> PLACED = Set.of("SPOP", "QUIT", "HELLO", "MULTI", "BEGIN", "LOCK",
      "RAW.LOCK");
  private static final Set<CommandSpec.Group> ASIDE = Set.of(CommandSpec.Group.CONNECTION, CommandSpec.Group.SERVER,
      CommandSpec.Group.CLUSTER);
  /** Holds members of one score only: by name, others have no order. No other command names it. */
  private static final String FLAT = "flat";
  private static final double FLUSHING = 0.2;
  private static final double RARELY = 0.08;
  private static final double SCRIPTED_ROUNDS = 0.3;
  private static final double THEMED = 0.5;
  private static final List<String> NO_COMMANDS = List.of("*x\r\n", "*1\r\n+GET\r\n", "*1\r\n$-5\r\n",
      "*2147483648\r\n", "GET \"s1\r\n", "*1\r\n$x\r\n");

  private final long seed;
  private final Random random;
  private final CommandGenerator commands;
  private final WordGenerator words;
  private final boolean ours;
  /** Several regions refuse blocks that empty databases, and then take no part any more. */
  private final boolean flushes;
  private final List<CommandLine> lines;
  private final boolean onlyNewer;
  /** Of the commands, so many are called by a script. */
  private final double scriptedShare;
  /** Apart from {@link #random}, so that the commands of a seed do not depend on how they are sent. */
  private final SplittableRandom scripting;
  private final Theme theme;
  private final List<CommandLine> ofTheme;

  /** @param only the theme of all commands, for a Redis 8; null: it is drawn */
  private RoundGenerator(long seed, double oursShare, Theme only, CommandLines all) {
    onlyNewer = only != null;
    this.seed = seed;
    random = new Random(seed * 0x9E3779B97F4A7C15L); // neighbours begin alike otherwise
    ours = random.nextDouble() < oursShare;
    commands = new CommandGenerator(random, ours || onlyNewer, ours);
    words = commands.words();
    flushes = words.chance(FLUSHING);
    scripting = new SplittableRandom(seed);
    scriptedShare = scripting.nextDouble() < SCRIPTED_ROUNDS ? 0.5 : 0;
    List<Theme> themes = Theme.ALL.stream().filter(each -> !each.isNewer() || ours).toList();
    theme = onlyNewer ? only : words.chance(THEMED) ? words.oneOf(themes) : Theme.ANYTHING;
    lines = all.all().stream().filter(line -> takesPart(line, ours) || onlyNewer && only.concerns(line))
        .toList();
    ofTheme = lines.stream().filter(theme::concerns).toList();
  }

  private static boolean takesPart(CommandLine line, boolean ours) {
    return switch (Rules.part(line.name(), line.command())) {
      case ALL -> true;
      case OURS -> ours;
      case NOBODY -> false;
    };
  }

  /** @param ours how many rounds have commands that Redis has not */
  public static Round round(long seed, double ours, CommandLines commands) {
    return new RoundGenerator(seed, ours, null, commands).draw();
  }

  /** Only what Redis has learnt since 7.2, and what meets it: for a Redis 8, which answers many older commands otherwise. */
  public static Round newer(long seed, CommandLines commands) {
    return new RoundGenerator(seed, 0, Theme.NEWER, commands).draw();
  }

  /** For a Redis 8 that has this type. */
  public static Round ofType(TestedType type, long seed, CommandLines commands) {
    return new RoundGenerator(seed, 0, Theme.of(type), commands).draw();
  }

  private Round draw() {
    int clients = 1 + random.nextInt(CLIENTS_MAX);
    List<Pipeline> pipelines = new ArrayList<>();
    for (int client = 0; client < clients; client++)
      if (random.nextBoolean()) pipelines.add(pipeline(client, List.of(TestCommand.of("HELLO", "3"))));
    if (theme == Theme.STREAMS || theme == Theme.NEWER)
      pipelines.add(pipeline(0, List.of(TestCommand.of("XGROUP", "CREATE", "x1", "g1", "0", "MKSTREAM"))));
    if (theme == Theme.NEWER || theme == Theme.STREAMS && ours) pipelines.add(pipeline(0, StreamWords.NEWER_START));
    List<TestCommand> opening = theme.type().map(type -> type.opening(words)).orElse(List.of());
    if (!opening.isEmpty()) pipelines.add(pipeline(0, opening));
    if (theme == Theme.USERS) for (int client = 0; client < clients; client++) logIn(client, pipelines);
    int count = 2 + random.nextInt(theme == Theme.ANYTHING ? PIPELINES_MAX : 2 * PIPELINES_MAX);
    for (int i = 0; i < count; i++) pipelines.add(pipeline(random.nextInt(clients)));
    return new Round(seed, ours, onlyNewer, pipelines);
  }

  /** AUTH stands alone: behind other commands Redis does not say that it refuses. */
  private void logIn(int client, List<Pipeline> into) {
    if (client >= UserWords.CLIENTS.size()) return;
    String user = UserWords.CLIENTS.get(client);
    List<String> rules = new ArrayList<>(
        List.of("ACL", "SETUSER", user, "on", ">" + UserWords.PASSWORD, words.oneOf("+@all", "+@all", "+@write")));
    for (int more = words.number(6); more > 0; more--) rules.add(UserWords.permission(words));
    into.add(pipeline(client, List.of(TestCommand.of(rules))));
    into.add(pipeline(client, List.of(TestCommand.of("AUTH", user, words.chance(0.9) ? UserWords.PASSWORD : "wrong"))));
  }

  private Pipeline pipeline(int client) {
    if (words.chance(0.04)) return pipeline(client, List.of(walk()));
    List<TestCommand> requests = new ArrayList<>();
    if (!onlyNewer && words.chance(0.02)) requests.add(commands.draw(line("HELLO")));
    int length = 1 + random.nextInt(words.chance(0.1) ? LONG : SHORT);
    while (requests.size() < length) {
      int before = requests.size();
      some(requests);
      if (onlyNewer)
        theme.type().flatMap(type -> type.faultProbe(requests.subList(before, requests.size())))
            .ifPresent(probe -> requests.add(probe.behindTheOneBefore()));
    }
    // Redis 8 lets a flush wait as well.
    if (words.chance(0.06) && !onlyNewer && requests.stream().noneMatch(this::waits)) return ending(client, requests);
    // Redis 8 says nothing of a broken request behind others.
    if (!onlyNewer && words.chance(0.03)) requests.add(last());
    return pipeline(client, requests);
  }

  /** Whether a client that waits and has ended its side hears that its time is over, or nothing, is chance. */
  private boolean waits(TestCommand request) {
    return lines.stream().anyMatch(each -> each.name().equals(request.word(0)) && each.command().waits() != null);
  }

  private Pipeline pipeline(int client, List<TestCommand> requests) {
    return new Pipeline(client, requests, words.chance(0.2) ? 2 + random.nextInt(4) : 1, false, "");
  }

  private TestCommand last() {
    return random.nextInt(3) == 0
        ? TestCommand.of("QUIT")
        : new TestCommand(List.of(words.oneOf(NO_COMMANDS)), TestCommand.Form.BYTES, false);
  }

  /** The client says that it sends no more; perhaps in the middle of a command. */
  private Pipeline ending(int client, List<TestCommand> all) {
    int end = 1 + random.nextInt(all.size()); // perhaps in the middle of a block
    while (end < all.size() && all.get(end).bound()) end++;
    List<TestCommand> requests = all.subList(0, end);
    String last = command().encoded();
    String unfinished = random.nextBoolean() ? "" : last.substring(0, random.nextInt(last.length() - 1));
    return new Pipeline(client, requests, 1 + random.nextInt(3), true, unfinished);
  }

  private void some(List<TestCommand> into) {
    if (words.chance(0.04)) {
      block(into);
    } else if (theme.type().isPresent() && words.chance(0.25)) {
      List<TestCommand> further = theme.type().orElseThrow().furtherCommands(words);
      if (!onlyNewer || further.stream().noneMatch(RoundGenerator::isOddInRedis8)) into.addAll(further);
    } else if (theme == Theme.USERS && words.chance(0.2)) {
      into.add(TestCommand
          .of(Stream.concat(Stream.of("ACL", "DRYRUN", UserWords.name(words)), command().words().stream()).toList()));
    } else if (words.chance(0.04)) {
      drawn(into);
    } else if (words.chance(0.03)) {
      into.add(TestCommand.of("DBSIZE"));
    } else if (words.chance(0.005)) {
      into.add(perhapsScripted(TestCommand.of(words.oneOf("FLUSHALL", "FLUSHDB"))));
    } else if (words.chance(0.02)) {
      into.add(TestCommand.of("ZADD", FLAT, "0", words.element(), "0", words.element()));
    } else if (words.chance(0.004) && theme != Theme.USERS) {
      // The ECHO that stands for a refused command needs a permission.
      into.addAll(LongReplyGenerator.draw(words));
    } else if (ours && words.chance(0.06)) {
      transaction(into);
    } else {
      into.add(perhapsScripted(command()));
    }
  }

  /** Redis 7.2 refuses BLOCK in scripts. */
  private TestCommand perhapsScripted(TestCommand command) {
    if (scripting.nextDouble() >= scriptedShare || command.has("BLOCK") && !onlyNewer) return command;
    return ScriptedCommand.of(command, 2 + scripting.nextInt(2), scripting.nextBoolean() ? "call" : "pcall");
  }

  /**
   * Who has locked something, or reads the past, ends before another client has its turn: nobody has to wait. Others may stay open, and find out what
   * has changed meanwhile.
   */
  private void transaction(List<TestCommand> into) {
    if (words.chance(0.2)) comeAndGo(into);
    TestCommand begin = begin();
    boolean ends = begin.has("PESSIMISTIC") || begin.has("READONLY") || random.nextBoolean();
    into.add(begin);
    int length = random.nextInt(8);
    for (int i = 0; i < length; i++) {
      if (words.chance(0.1)) into.add(commands.draw(line("SAVEPOINT")));
      into.add(ends && words.chance(0.2) ? commands.draw(line(words.oneOf("LOCK", "LOCK", "RAW.LOCK"))) : command());
      if (words.chance(0.05)) into.add(TestCommand.of("ROLLBACK", "TO", "a"));
    }
    if (ends) into.add(TestCommand.of(words.chance(0.8) ? "COMMIT" : "ROLLBACK"));
  }

  private TestCommand begin() {
    TestCommand begin = commands.draw(line("BEGIN"));
    // After a split, snapshot isolation may report a conflict that the model has not. The simulator checks it.
    if (begin.has("SNAPSHOT")) return TestCommand.of("BEGIN");
    return begin.has("AT") && !SeedRange.of(seed).keepsHistory() ? TestCommand.of("BEGIN") : begin;
  }

  /** Whoever has watched or read the key finds it absent as before, and it is not as it was. */
  private void comeAndGo(List<TestCommand> into) {
    String key = words.anyKey();
    into.add(TestCommand.of("SET", key, words.element()));
    into.add(TestCommand.of("DEL", key));
  }

  private void block(List<TestCommand> into) {
    // In Redis, a write to a value of a module breaks a WATCH even if it changes nothing.
    if (words.chance(0.3) && (ours || theme.type().isEmpty()))
      into.add(TestCommand.of("WATCH", words.anyKey()));
    if (words.chance(0.1)) into.add(command());
    if (words.chance(0.1)) comeAndGo(into);
    into.add(TestCommand.of("MULTI"));
    int length = random.nextInt(8);
    for (int i = 0; i < length; i++) {
      if (flushes && words.chance(0.1)) into.add(TestCommand.of(words.oneOf("FLUSHALL", "FLUSHDB")));
      else if (words.chance(0.01)) into.add(TestCommand.of("MULTI"));
      else if (ours && words.chance(0.01)) into.add(TestCommand.of("BEGIN"));
      else into.add(perhapsScripted(command()));
    }
    into.add(TestCommand.of(words.chance(0.9) ? "EXEC" : "DISCARD"));
  }

  /** What chance chooses must be among what is there; what it has taken away is then forgotten, so that all servers go on with the same. */
  private void drawn(List<TestCommand> into) {
    String set = words.oneOf("t1", "t2", "{a}t", "{b}t");
    String count = "" + (random.nextInt(12) - 5);
    switch (random.nextInt(7)) {
      case 0 -> into.addAll(bound(List.of("KEYS", "*"), List.of("RANDOMKEY")));
      case 1 -> into.addAll(bound(List.of("SMEMBERS", set), List.of("SRANDMEMBER", set, count)));
      case 2 -> into.addAll(bound(List.of("HGETALL", "h1"), List.of("HRANDFIELD", "h1", count, "WITHVALUES")));
      case 3 -> into.addAll(bound(List.of("ZRANGE", "z1", "0", "-1", "WITHSCORES"),
          List.of("ZRANDMEMBER", "z1", count, "WITHSCORES")));
      case 4 -> into.addAll(bound(List.of("SMEMBERS", set), List.of("SPOP", set), List.of("SCARD", set),
          List.of("DEL", set)));
      default -> into.addAll(bound(List.of("SMEMBERS", set), List.of("SPOP", set, count), List.of("SCARD", set),
          List.of("DEL", set)));
    }
  }

  @SafeVarargs
  private static List<TestCommand> bound(List<String> first, List<String> drawn, List<String>... after) {
    List<TestCommand> requests = new ArrayList<>(
        List.of(TestCommand.of(first), TestCommand.of(drawn).behindTheOneBefore()));
    for (List<String> each : after) requests.add(TestCommand.of(each).behindTheOneBefore());
    return requests;
  }

  private CommandLine line(String name) {
    return lines.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  private TestCommand walk() {
    String pattern = words.oneOf("*", "*", "*1", "m*");
    String count = "" + (1 + random.nextInt(20));
    List<String> request = switch (random.nextInt(4)) {
      case 0 -> List.of("SCAN", "0", "MATCH", pattern, "COUNT", count);
      case 1 -> List.of("SSCAN", "t1", "0", "COUNT", count);
      case 2 -> List.of("HSCAN", "h1", "0", "MATCH", pattern);
      default -> List.of("ZSCAN", "z1", "0", "COUNT", count);
    };
    return new TestCommand(request, TestCommand.Form.WALK, false);
  }

  private TestCommand command() {
    while (true) {
      boolean themed = theme != Theme.ANYTHING && (onlyNewer || words.chance(theme == Theme.USERS ? 0.15 : 0.9));
      CommandLine line = words.oneOf(themed ? ofTheme : lines);
      if (themed && theme == Theme.NEWER && words.chance(0.05)) return StreamWords.idempotent(words);
      if (themed && theme == Theme.NEWER && words.chance(0.2)) line = line(words.oneOf("XADD", "XREADGROUP", "XNACK"));
      if (themed && theme == Theme.STREAMS && words.chance(0.4)) line = line(words.oneOf("XADD", "XADD", "XREADGROUP"));
      if (themed && theme == Theme.PLACES && words.chance(0.2)) line = line("GEOADD");
      boolean seldom = !themed && (RARE.contains(line.name()) || ASIDE.contains(line.command().doc().group()));
      if (seldom && !words.chance(RARELY)) continue;
      // Reads alone would find nothing.
      if (!line.command().is(CommandSpec.Flag.DENYOOM) && words.chance(0.4)) continue;
      if (PLACED.contains(line.name()) || !flushes && line.command().exclusive() && !line.name().equals("SWAPDB"))
        continue;
      TestCommand drawn = commands.draw(line);
      if (!onlyNewer || !isOddInRedis8(drawn)) return byName(drawn);
    }
  }

  /**
   * It refuses the empty cursor that 7.2 takes, and answers twice where SET has GET and a digest that is none. 8.6.2 fails an assertion where HSETEX
   * makes a hash large.
   */
  private static boolean isOddInRedis8(TestCommand request) {
    if (TestedTypes.ofCommand(request.word(0)).filter(type -> type.isOddInRedis(request)).isPresent()) return true;
    if (request.word(0).equals("HSETEX")) return request.words().stream().anyMatch(word -> word.length() > 64);
    return request.word(0).equals("HSCAN") && request.has("") || request.word(0).equals("SET") && request.has("GET")
        && (request.has("IFDEQ") || request.has("IFDNE"))
        && request.words().stream().noneMatch(word -> word.length() == 16);
  }

  private static TestCommand byName(TestCommand request) {
    boolean isByName = request.word(0).matches("Z.*LEX.*") || request.has("BYLEX");
    int keyAt = request.word(0).equals("ZRANGESTORE") ? 2 : 1;
    if (!isByName || request.words().size() <= keyAt) return request;
    List<String> changed = new ArrayList<>(request.words());
    changed.set(keyAt, FLAT);
    return new TestCommand(changed, request.form(), request.bound());
  }
}
