package io.vertikv.proof.roundtrip;

import io.vertikv.proof.differential.Pipeline;
import io.vertikv.proof.differential.generate.RoundGenerator;
import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.roundtrip.DataImage.Scope;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tries every writing command on every kind of value, with the value in the place of each of its keys. A <em>sample</em>
 * is a value just large enough to be stored in several rows, and each command gets its own. What the commands did to the
 * samples decides which are sent to large values, so no list of commands is kept here.
 */
final class SampledWrites {
  /**
   * A command that has changed a sample.
   *
   * @param keepsValue at least half of the value is still there
   * @param amplifies  the command is small, and its changes in the feed are about as large as the value
   * @param inPlace    the feed names no other key
   */
  record Effect(WriteTemplate template, boolean keepsValue, boolean amplifies, boolean inPlace) {}

  private static final int SAMPLE_BYTES = 24 << 10;
  private static final String KEPT_DATABASE = "4";
  private static final int ROUNDS = 600;
  private static final String RETRIED_DATABASE = "6";
  private static final int DRAWS_MAX = 80;
  private static final int FIRST_DRAWS_MAX = 15;
  private static final int COMMAND_BYTES_MAX = 300;
  /** Another name might also be one of the command's values. */
  private static final Pattern PLAIN_KEY = Pattern.compile("[a-z{}_]+\\d?");
  private static final Pattern WRONG_TYPE = Pattern.compile("^WRONGTYPE|wrong Redis type");
  private static final Pattern SAMPLE_KEY = Pattern.compile("sample:[a-z-]+:(\\d+)(:other\\d+)?");

  private final Copies copies;
  private final WriteCoverage coverage;
  private final TripLog log;
  /** By the command's name and the place of the value under test. */
  private final Map<String, List<WriteTemplate>> templates = new TreeMap<>();

  SampledWrites(Copies copies, WriteCoverage coverage, TripLog log) {
    this.copies = copies;
    this.coverage = coverage;
    this.log = log;
  }

  /** @param variants of each command for each kind of value */
  Map<GrownValue, List<Effect>> run(long seed, List<GrownValue> values, int variants) throws IOException {
    drawTemplates(seed);
    Map<GrownValue, List<Effect>> effects = new HashMap<>();
    for (GrownValue value : values.stream().map(GrownValue::sampledAs).distinct().toList()) {
      if (value.type().isEmpty()) continue;
      log.step("samples of " + value);
      effects.put(value, apply(value, accepted(value, templates.keySet(), variants, false)));
      log.say("samples of " + value + ": " + effects.get(value).size() + " commands took effect, "
          + effects.get(value).stream().filter(Effect::amplifies).count() + " of them a large one");
    }
    copies.original().call("SWAPDB", "0", KEPT_DATABASE);
    return effects;
  }

  /** Tries more variants of the commands that have had no effect so far, also those that reply with 0. */
  void retryMissing(Collection<GrownValue> values) throws IOException {
    for (GrownValue value : values) {
      List<String> names = templates.keySet().stream()
          .filter(name -> coverage.missing().contains(name.split(" ", 2)[0]))
          .toList();
      if (names.isEmpty()) break;
      log.step("further samples of " + value);
      apply(value, accepted(value, names, DRAWS_MAX, true));
    }
    copies.original().call("SWAPDB", "0", RETRIED_DATABASE);
  }

  private void drawTemplates(long seed) throws IOException {
    Map<String, List<List<String>>> drawn = new TreeMap<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (Pipeline pipeline : RoundGenerator.round(seed + round, 1, coverage.table()).pipelines()) {
        for (TestCommand request : pipeline.requests()) {
          String name = coverage.table().nameOf(request);
          if (!coverage.writes().contains(name) || name.startsWith("RAW.")) continue;
          List<List<String>> same = drawn.computeIfAbsent(name, _ -> new ArrayList<>());
          if (same.size() < DRAWS_MAX && request.encoded().length() <= COMMAND_BYTES_MAX) same.add(request.words());
        }
      }
    }
    for (Map.Entry<String, List<List<String>>> each : drawn.entrySet()) addTemplates(each.getKey(), each.getValue());
  }

  private void addTemplates(String name, List<List<String>> commands) throws IOException {
    List<WireReply> replies = copies.original().pipeline(commands.stream().map(command -> {
      List<String> question = new ArrayList<>(List.of("COMMAND", "GETKEYS"));
      question.addAll(command);
      return question;
    }).map(List::copyOf).toList());
    for (int i = 0; i < commands.size(); i++) {
      if (!(replies.get(i) instanceof WireReply.Items(List<WireReply> named))) continue;
      List<String> keys = named.stream().map(WireReply::text).distinct().toList();
      if (!keys.stream().allMatch(PLAIN_KEY.asMatchPredicate())) continue;
      // A third key has the same role as the second.
      for (int subject = 0; subject < Math.min(2, keys.size()); subject++)
        templates.computeIfAbsent(name + " " + subject, _ -> new ArrayList<>())
            .add(new WriteTemplate(commands.get(i), keys, subject));
    }
  }

  /** Most drawn commands are refused or change nothing. They are sorted out in transactions that are rolled back. */
  private List<WriteTemplate> accepted(GrownValue value, Collection<String> tried, int variants, boolean retry)
      throws IOException {
    String key = untouched(value);
    copies.original().pipeline(value.commands(key, SAMPLE_BYTES));
    List<WriteTemplate> accepted = new ArrayList<>();
    Map<String, Integer> wanted = new TreeMap<>();
    tried.forEach(name -> wanted.put(name, variants));
    for (int next = 0; !wanted.isEmpty() && (retry || next < FIRST_DRAWS_MAX); next++) {
      int draw = next;
      wanted.entrySet().removeIf(left -> left.getValue() == 0 || templates.get(left.getKey()).size() == draw);
      List<String> names = List.copyOf(wanted.keySet());
      List<WireReply> replies = copies.original().pipeline(names.stream()
          .flatMap(name -> Stream.of(List.of("BEGIN"), templates.get(name).get(draw).on(key, key), List.of("ROLLBACK")))
          .toList());
      for (int i = 0; i < names.size(); i++) {
        WireReply reply = replies.get(3 * i + 1);
        if (reply instanceof WireReply.Failure(String message) && WRONG_TYPE.matcher(message).find())
          wanted.remove(names.get(i));
        if (!promisesEffect(reply) && !(retry && reply instanceof WireReply.Number)) continue;
        accepted.add(templates.get(names.get(i)).get(draw));
        wanted.merge(names.get(i), -1, Integer::sum);
      }
    }
    return accepted;
  }

  private static String untouched(GrownValue value) { return "sample:" + value + ":untouched"; }

  private static boolean promisesEffect(WireReply reply) {
    return switch (reply) {
      case WireReply.Failure _, WireReply.Nil _ -> false;
      case WireReply.Number(long value) -> value > 0;
      case WireReply.Text(String value) -> !value.matches("\\[(null,?)*]");
      case WireReply.Items(List<WireReply> values) -> values.stream().anyMatch(SampledWrites::promisesEffect);
    };
  }

  private List<Effect> apply(GrownValue value, List<WriteTemplate> accepted) throws IOException {
    String prefix = "sample:" + value + ":";
    List<List<String>> commands = new ArrayList<>();
    for (int i = 0; i < accepted.size(); i++) {
      copies.original().pipeline(value.commands(prefix + i, SAMPLE_BYTES));
      commands.add(accepted.get(i).on(prefix + i, prefix + i));
    }
    copies.applyFeed(_ -> {});
    copies.original().pipeline(commands);
    long[] feedBytes = new long[accepted.size()];
    boolean[] namesOthers = new boolean[accepted.size()];
    copies.applyFeed(command -> {
      if (command.words().size() < 2) return;
      // XGROUP has its key after a subcommand.
      Matcher key = SAMPLE_KEY.matcher(command.text(command.name().equals("XGROUP") ? 2 : 1));
      if (!key.matches()) return;
      feedBytes[Integer.parseInt(key.group(1))] += command.bytes();
      namesOthers[Integer.parseInt(key.group(1))] |= key.group(2) != null || command.db() != 0;
    });
    DataImage after = copies.check(new Scope(Integer.MAX_VALUE, prefix + "*"));
    long sampleBytes = after.valueBytes(untouched(value));
    List<Effect> effects = new ArrayList<>();
    for (int i = 0; i < accepted.size(); i++) {
      if (feedBytes[i] == 0) continue;
      coverage.tookEffect(commands.get(i));
      effects.add(new Effect(accepted.get(i), after.valueBytes(prefix + i) >= sampleBytes / 2,
          feedBytes[i] >= SAMPLE_BYTES / 2, !namesOthers[i]));
    }
    return effects;
  }
}
