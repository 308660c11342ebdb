package io.vertikv.proof.generate;

import io.vertikv.proof.generate.CommandLines.CommandLine;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.keyspace.DataCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Draws commands for one client of the simulator. They touch only keys with a given prefix, so other workloads can run
 * beside them. The same seed draws the same.
 */
public final class IsolatedCommands {
  /** These change or count the keys of others, or need a transaction around them. */
  private static final Pattern OF_OTHERS = Pattern.compile("FLUSH(ALL|DB)|DBSIZE|RAW.LOCK|TIKV.*|FT._.*");
  /** Of the other families, those whose replies depend only on the connection and its keys. */
  private static final Pattern ALSO = Pattern.compile("EVAL(_RO)?|ECHO|PING|SELECT|READ(ONLY|WRITE)|UNWATCH"
      + "|CLIENT.(GETNAME|SETNAME|SETINFO|NO-EVICT|NO-TOUCH|GETREDIR|TRACKINGINFO|HELP)");
  private static final Pattern GIVES_TTL = Pattern
      .compile("(?s)(P?EXPIRE(AT)?|P?SETEX|RESTORE\\S*) .*|(SET|GETEX|MSETEX) .* (EX|PX)(AT)? .*");
  /** One of the two is an error, by the eviction policy. The reference has none. */
  private static final Pattern ASKS_USAGE = Pattern.compile("(?s)OBJECT (IDLETIME|FREQ) .*");
  /** A reference could not repeat the choice of SPOP, and a block over several regions takes no range of raw keys. */
  private static final Pattern NOT_IN_BLOCKS = Pattern.compile("SPOP|RAW.(SCAN|AGGREGATE|CHECKSUM|DELRANGE)");
  private static final int COMMANDS_PER_FAMILY = 40;
  private static final int BLOCK_COMMANDS_MAX = 4;
  private static final List<CommandLine> LINES = lines();
  private static final Map<String, List<CommandLine>> FAMILIES = Map
      .copyOf(LINES.stream().collect(Collectors.groupingBy(IsolatedCommands::family)));

  private final CommandGenerator commands;
  private final WordGenerator words;
  private final IsolatedWords isolated;
  private final boolean withoutEviction;
  private List<CommandLine> family = LINES;
  private int leftOfFamily;

  /**
   * @param databases the three that commands may name, with 0 first
   * @param withoutEviction false: no key gets a TTL, which would let a volatile policy evict it, and no reply depends on the policy
   */
  public IsolatedCommands(long seed, List<Integer> databases, boolean withoutEviction) {
    commands = new CommandGenerator(new Random(seed), true, true);
    words = commands.words();
    isolated = new IsolatedWords(databases);
    words.isolate(isolated);
    this.withoutEviction = withoutEviction;
  }

  private static List<CommandLine> lines() {
    Set<String> data = DataCommands.TABLE.stream().map(CommandSpec::name).collect(Collectors.toSet());
    return new CommandLines().all().stream()
        .filter(line -> data.contains(line.name().split("\\|", -1)[0]) || ALSO.matcher(line.name()).matches())
        .filter(line -> !OF_OTHERS.matcher(line.name()).matches()).toList();
  }

  private static String family(CommandLine line) {
    return TestedTypes.ofCommand(line.name()).map(TestedType::name).orElse(line.command().doc().group().name());
  }

  /** The names of all that are drawn, as {@link CommandLines} has them. */
  public static List<String> names() {
    return LINES.stream().map(CommandLine::name).toList();
  }

  /** Whether commands give this Unix time as a deadline. No TTL of less than 70 years reaches it. */
  public static boolean isDrawnMoment(long time, long unitsPerSecond) {
    return time % unitsPerSecond == 0 && WordGenerator.COMING_SECONDS.contains(time / unitsPerSecond);
  }

  /** All keys begin with this from here on. */
  public void usePrefix(String prefix) {
    isolated.prefix(prefix);
    leftOfFamily = 0;
  }

  /** One command, or a few that belong together, such as a block. */
  public List<TestCommand> next() {
    // Most commands need others of their family before them.
    if (leftOfFamily-- == 0) {
      leftOfFamily = COMMANDS_PER_FAMILY;
      family = FAMILIES.get(family(words.oneOf(LINES)));
      if (family.getFirst().command().doc().group() == CommandSpec.Group.STREAM) return streamWithGroup();
      List<TestCommand> opening = TestedTypes.ofCommand(family.getFirst().name()).map(type -> type.opening(words))
          .orElse(List.of());
      if (!opening.isEmpty()) return opening;
    }
    if (!words.chance(0.06)) return List.of(command());
    List<TestCommand> block = new ArrayList<>(List.of(TestCommand.of("MULTI")));
    for (int left = 1 + words.number(BLOCK_COMMANDS_MAX); left > 0; left--) {
      TestCommand command = command();
      if (!NOT_IN_BLOCKS.matcher(command.word(0)).matches()) block.add(command);
    }
    block.add(TestCommand.of(words.chance(0.9) ? "EXEC" : "DISCARD"));
    return block;
  }

  /** From its first CLAIM on, a group keeps the order of deliveries within a millisecond. */
  private List<TestCommand> streamWithGroup() {
    String key = isolated.key("x1");
    return List.of(TestCommand.of("XGROUP", "CREATE", key, "g1", "0", "MKSTREAM"),
        TestCommand.of("XREADGROUP", "GROUP", "g1", "c1", "CLAIM", "0", "STREAMS", key, ">"));
  }

  private TestCommand command() {
    while (true) {
      CommandLine line = words.oneOf(words.chance(0.8) ? family : LINES);
      // Reads alone would find nothing.
      if (!line.command().is(CommandSpec.Flag.DENYOOM) && words.chance(0.5)) continue;
      TestCommand drawn = commands.draw(line).as(TestCommand.Form.ARRAY);
      if (isIsolated(drawn)) return drawn;
    }
  }

  private static boolean dependsOnEviction(TestCommand command) {
    String line = String.join(" ", command.words()).toUpperCase(Locale.ROOT);
    return GIVES_TTL.matcher(line).matches() || ASKS_USAGE.matcher(line).matches();
  }

  private boolean isIsolated(TestCommand command) {
    if (!withoutEviction && dependsOnEviction(command)) return false;
    if (!command.word(0).startsWith("EVAL")) return true;
    // A slow script takes real time, and the simulator has its own. Without its key, an argument would be taken for one.
    String script = command.words().get(1);
    boolean keyed = command.word(2).equals("0")
        || command.word(3).startsWith(isolated.key("").toUpperCase(Locale.ROOT));
    return keyed && !script.contains("dbsize") && !script.contains("1e6");
  }
}
