package io.vertikv.proof.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes statements from the rules in {@code diff-values.txt} and {@code diff-statements.txt}, which explains the notation. */
public final class DiffGrammar {
  /** Below it a rule takes its first choice, which leads to an end. */
  private static final int DEPTH_MAX = 9;
  private static final Pattern VARIABLE = Pattern.compile("@([A-Z])");
  private static final Pattern REFERENCE = Pattern.compile("«(?:([A-Z])=)?(['?]?)([^»*]+)(?:\\*(\\d+))?»");

  private final Map<String, List<String>> rules = new LinkedHashMap<>();
  private SplittableRandom random;
  private final List<String> parameters = new ArrayList<>();
  private boolean takesParameters;

  public DiffGrammar(long seed) throws IOException { this(seed, List.of("diff-values.txt", "diff-statements.txt")); }

  /** With the rules of {@code definitions.txt} too, whose statements are not compared with PostgreSQL. */
  public static DiffGrammar withDefinitions() throws IOException {
    return new DiffGrammar(0, List.of("diff-values.txt", "diff-statements.txt", "definitions.txt"));
  }

  private DiffGrammar(long seed, List<String> files) throws IOException {
    random = new SplittableRandom(seed);
    for (String file : files) {
      try (InputStream in = DiffGrammar.class.getResourceAsStream(file)) {
        String text = new String(in.readAllBytes(), UTF_8).replaceAll("(?m)^(#.*)?\n", "").replace("\n    ", " ")
            .replace("\n  ", " ¦ ");
        text.lines().map(line -> line.split(": ", 2))
            .forEach(
                sides -> rules.put(sides[0], List.of(sides[1].replace('␤', '\n').replace("∅", "").split(" ¦ ", -1))));
      }
    }
    new DiffCalls(rules).addRules();
  }

  List<String> setup() { return rules.get("setup").stream().map(statement -> expand(statement, Map.of(), 0)).toList(); }

  DiffCase next(String rule) {
    takesParameters = random.nextInt(3) == 0;
    while (true) {
      parameters.clear();
      String sql = choose(rule, Map.of(), 0);
      // Several statements cannot have parameters.
      if (parameters.isEmpty() || !sql.contains(";")) return new DiffCase(sql, List.copyOf(parameters));
    }
  }

  /** A text of the rule that depends only on the seed. */
  public String text(String rule, long seed) {
    random = new SplittableRandom(seed);
    return next(rule).sql();
  }

  private String choose(String rule, Map<String, String> variables, int depth) {
    List<String> choices = rules.get(rule);
    if (choices == null) throw new TrialFailed("there is no rule " + rule);
    return expand(choices.get(depth > DEPTH_MAX ? 0 : random.nextInt(choices.size())), variables, depth + 1);
  }

  private String expand(String template, Map<String, String> inherited, int depth) {
    Map<String, String> variables = new HashMap<>(inherited);
    StringBuilder out = new StringBuilder();
    int copied = 0;
    for (Matcher next = REFERENCE.matcher(template); next.find(); copied = next.end()) {
      out.append(filled(template.substring(copied, next.start()), variables));
      String rule = filled(next.group(3), variables);
      StringJoiner texts = new StringJoiner(", ");
      for (int i = 1; i <= (next.group(4) == null ? 1 : Integer.parseInt(next.group(4))); i++) {
        if (next.group(4) != null) variables.put("N", Integer.toString(i));
        if (rule.startsWith("=")) texts.add(rule.substring(1));
        else
          texts.add(next.group(2).isEmpty()
              ? choose(rule, variables, depth)
              : constant(choose(rule, variables, 0), next.group(2).equals("?")));
      }
      if (next.group(1) == null) out.append(texts);
      else variables.put(next.group(1), texts.toString());
    }
    return out + filled(template.substring(copied), variables);
  }

  private static String filled(String text, Map<String, String> variables) {
    return VARIABLE.matcher(text)
        .replaceAll(name -> Matcher.quoteReplacement(Objects.requireNonNull(variables.get(name.group(1)), text)));
  }

  private String constant(String value, boolean mayBeParameter) {
    if (!mayBeParameter || !takesParameters) return quoted(value);
    parameters.add(value);
    return "$" + parameters.size();
  }

  /** A literal on one line. */
  static String quoted(String text) {
    String literal = "'" + text.replace("'", "''") + "'";
    return text.contains("\n") ? "E" + literal.replace("\\", "\\\\").replace("\n", "\\n") : literal;
  }
}
