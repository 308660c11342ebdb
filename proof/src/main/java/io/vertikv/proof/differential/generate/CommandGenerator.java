package io.vertikv.proof.differential.generate;

import io.vertikv.proof.differential.CommandLines.CommandLine;
import io.vertikv.proof.differential.TestCommand;
import io.vertikv.resp.command.Argument;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * Draws a command with its arguments from what the command table says of its syntax: options are there or not, in any order
 * and letter case. One in twenty is spoiled.
 */
final class CommandGenerator {
  private static final double OPTION = 0.35;
  private static final double SPOILED = 0.05;
  private static final int FEW = 4;
  private static final int MANY = 200;

  private final Random random;
  private final WordGenerator words;
  private String name = "";
  /** How many keys were announced; 0: none were. */
  private int announced;

  CommandGenerator(Random random) {
    this.random = random;
    this.words = new WordGenerator(random);
  }

  WordGenerator words() { return words; }

  TestCommand draw(CommandLine line) {
    List<String> drawn = new ArrayList<>();
    for (String word : line.name().split("\\|")) drawn.add(cased(word));
    int own = drawn.size();
    name = line.name();
    announced = 0;
    words.begin(line.command());
    sequence(line.command().doc().arguments(), drawn);
    // One that waits could be spoiled so that it waits for ever.
    if (words.chance(SPOILED) && line.command().waits() == null) spoil(drawn, own);
    TestCommand request = TestCommand.of(drawn);
    boolean plain = drawn.stream().allMatch(word -> word.matches("[!-~]+"));
    return plain && words.chance(0.05) ? request.as(TestCommand.Form.INLINE) : request;
  }

  private void spoil(List<String> drawn, int own) {
    int at = own + random.nextInt(Math.max(1, drawn.size() - own));
    switch (random.nextInt(3)) {
      case 0 -> drawn.add(Math.min(at, drawn.size()), words.nonsense());
      case 1 -> {
        if (at < drawn.size()) drawn.set(at, words.nonsense());
      }
      default -> {
        if (at < drawn.size()) drawn.remove(at);
      }
    }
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
    int times = argument.multiple() ? times(argument) : 1;
    for (int i = 0; i < times; i++) {
      if (!argument.token().isEmpty() && (i == 0 || argument.repeatsToken())) into.add(cased(argument.token()));
      switch (argument.type()) {
        case PURE_TOKEN -> {}
        case ONEOF -> one(words.oneOf(argument.arguments()), into);
        case BLOCK -> sequence(argument.arguments(), into);
        case STRING, INTEGER, DOUBLE, KEY, PATTERN, UNIX_TIME -> value(argument, into);
      }
    }
  }

  private void value(Argument argument, List<String> into) {
    String word = words.word(name, argument);
    if (argument.name().equals("numkeys")) announced = Integer.parseInt(word);
    into.add(word);
  }

  private int times(Argument argument) {
    boolean counted = argument.name().equals("weight") || argument.type() == Argument.Type.KEY;
    if (announced > 0 && counted) return announced;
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
