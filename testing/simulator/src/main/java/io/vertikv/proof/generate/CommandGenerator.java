package io.vertikv.proof.generate;

import io.vertikv.proof.generate.CommandLines.CommandLine;
import io.vertikv.redis.command.Argument;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/**
 * Draws a command with its arguments from what the command table says of its syntax: options are there or not, in any order
 * and letter case. One in twenty is spoiled.
 */
public final class CommandGenerator {
  private static final double OPTION = 0.35;
  private static final int FEW = 4;
  private static final int MANY = 200;
  /** Enough to make a HyperLogLog dense. */
  private static final int SKETCHED = 2_000;

  private static final Set<String> NEWER_OPTIONS = Set.of("IFEQ", "IFNE", "IFDEQ", "IFDNE", "NOVALUES", "KEEPREF",
      "DELREF", "ACKED", "CLAIM");
  private static final Set<String> COUNTS = Set.of("numkeys", "numfields", "numids", "num-vertices", "dimensions");

  private final Random random;
  private final boolean newer;
  private final boolean ours;
  private final WordGenerator words;
  private String name = "";
  /** How many keys were announced; 0: none were. */
  private int announced;

  /**
   * @param newer also options that Redis has learnt since 7.2
   * @param ours  also those that no Redis has
   */
  public CommandGenerator(Random random, boolean newer, boolean ours) {
    this.ours = ours;
    this.random = random;
    this.newer = newer;
    this.words = new WordGenerator(random, newer);
  }

  public WordGenerator words() { return words; }

  public TestCommand draw(CommandLine line) {
    List<String> drawn = new ArrayList<>();
    for (String word : line.name().split("\\|")) drawn.add(cased(word));
    int own = drawn.size();
    name = line.name();
    announced = 0;
    words.begin(line.command());
    Function<WordGenerator, List<String>> whole = WordGenerator.asAWhole(name);
    if (whole != null) drawn.addAll(whole.apply(words));
    else sequence(line.command().doc().arguments(), drawn);
    // One that waits could be spoiled so that it waits for ever, and one on users so that it names another user.
    if (line.command().waits() == null && !name.startsWith("ACL|")
        && TestedTypes.ofCommand(name).map(TestedType::maySpoil).orElse(true))
      words.perhapsSpoil(drawn, own);
    TestCommand request = TestCommand.of(drawn);
    boolean plain = drawn.stream().allMatch(word -> word.matches("[!-~]+"));
    return plain && words.chance(0.05) ? request.as(TestCommand.Form.INLINE) : request;
  }

  private void sequence(List<Argument> arguments, List<String> into) {
    List<Argument> options = new ArrayList<>();
    for (Argument each : arguments) {
      if (each.optional()) {
        options.add(each);
        continue;
      }
      options(options, into);
      one(each, into);
    }
    options(options, into);
  }

  /** Those that stand side by side may change places. */
  private void options(List<Argument> options, List<String> into) {
    if (random.nextBoolean()) Collections.shuffle(options, random);
    for (Argument each : options) if (words.chance(OPTION)) one(each, into);
    options.clear();
  }

  private void one(Argument argument, List<String> into) {
    if (!newer && isNewer(argument)) return;
    // Without the * it is only an error: see StreamWords.idempotent.
    if (name.equals("XADD") && argument.optional() && firstToken(argument).startsWith("IDMP") && words.chance(0.9))
      return;
    int times = argument.multiple() ? times(argument) : 1;
    for (int i = 0; i < times; i++) {
      if (!argument.token().isEmpty() && (i == 0 || argument.repeatsToken())) into.add(cased(argument.token()));
      switch (argument.type()) {
        case PURE_TOKEN -> {}
        case ONEOF -> one(choice(argument.arguments()), into);
        case BLOCK -> sequence(argument.arguments(), into);
        case STRING, INTEGER, DOUBLE, KEY, PATTERN, UNIX_TIME -> value(argument, into);
      }
    }
  }

  private boolean isNewer(Argument argument) {
    return NEWER_OPTIONS.contains(argument.token()) || firstToken(argument).startsWith("IDMP")
        || name.matches("Z(UNION|INTER).*") && argument.token().equals("COUNT");
  }

  /** Never XADD's *, which takes an id from each server's own clock. */
  private Argument choice(List<Argument> all) {
    return words.oneOf(all.stream()
        .filter(each -> !each.token().equals("*") && (ours || !firstToken(each).equals("BYPOLYGON"))).toList());
  }

  private static String firstToken(Argument argument) {
    return argument.token().isEmpty() && !argument.arguments().isEmpty()
        ? firstToken(argument.arguments().getFirst())
        : argument.token();
  }

  private void value(Argument argument, List<String> into) {
    into.addAll(words.words(name, argument));
    if (COUNTS.contains(argument.name())) announced = Integer.parseInt(into.getLast());
  }

  private int times(Argument argument) {
    if (name.startsWith("XREAD") && announced == 0) announced = words.chance(0.7) ? 1 : 2; // as many ids as keys
    boolean counted = argument.name().matches("weight|id|field|component") || argument.type() == Argument.Type.KEY
        || argument.type() == Argument.Type.BLOCK;
    if (announced > 0 && counted) return announced;
    if (name.equals("PFADD") && words.chance(0.1)) return 1 + random.nextInt(SKETCHED);
    boolean many = argument.type() != Argument.Type.KEY && !argument.repeatsToken() && words.chance(0.02);
    return 1 + random.nextInt(many ? MANY : FEW);
  }

  private String cased(String word) {
    return switch (random.nextInt(4)) {
      case 0 -> word.toLowerCase(Locale.ROOT);
      case 1 -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT);
      default -> word;
    };
  }
}
