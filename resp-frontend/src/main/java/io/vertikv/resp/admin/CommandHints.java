package io.vertikv.resp.admin;

import io.vertikv.resp.command.Args;
import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.CommandSpec.Flag;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;

/** What COMMAND INFO tells beside the command table, read from {@code command-hints.txt}. */
public final class CommandHints {
  private static final String RESOURCE = "command-hints.txt";
  private static final int FIELDS = 4;
  private static final Hint NONE = new Hint(List.of(), List.of(), List.of());

  private static final List<String> READS = List.of("RO", "access");
  private static final List<String> READS_AND_WRITES = List.of("RW", "access", "update");
  private static final List<String> OVERWRITES = List.of("OW", "update");

  /** Of one command. */
  record Hint(List<String> categories, List<String> tips, List<KeySpec> keySpecs) {}

  private final Map<String, Hint> byName;

  private final Set<String> missing = MissingCommands.names();

  private CommandHints(Map<String, Hint> byName) { this.byName = byName; }

  public static CommandHints load() {
    Map<String, Hint> hints = new HashMap<>();
    try (InputStream in = CommandHints.class.getResourceAsStream(RESOURCE);
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith("#")) continue;
        String[] fields = Arrays.copyOf((line + " ").split(" \\| ?"), FIELDS);
        hints.put(fields[0], new Hint(words(fields[1], " "), words(fields[2], " "),
            words(fields[3], ";").stream().map(KeySpec::parse).toList()));
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return new CommandHints(Map.copyOf(hints));
  }

  private static List<String> words(String field, String separator) {
    if (field == null || field.isBlank()) return List.of();
    return Arrays.stream(field.split(separator)).map(String::strip).toList();
  }

  /** By the name in lower case, as {@code config|get}. Never null. */
  Hint of(String name) {
    return byName.getOrDefault(name, NONE);
  }

  /** Redis 7.2 has it, and this server has not. */
  public boolean isMissing(String name) {
    return missing.contains(name);
  }

  /** Without their {@code @}: those that follow from the flags, and those that somebody decided. */
  public List<String> categories(String name, CommandSpec command) {
    List<String> categories = new ArrayList<>(of(name).categories());
    if (command.is(Flag.WRITE)) categories.add("write");
    if (command.is(Flag.READONLY) && !command.runsScript()) categories.add("read");
    if (command.is(Flag.ADMIN)) categories.addAll(List.of("admin", "dangerous"));
    if (command.is(Flag.BLOCKING)) categories.add("blocking");
    categories.add(command.is(Flag.FAST) ? "fast" : "slow");
    return categories;
  }

  /** What the command does with each of its keys; null: that differs. Of one that nothing is said of, everything. */
  public List<String> flagsOfAllKeys(String name) {
    List<KeySpec> specs = of(name).keySpecs();
    if (specs.isEmpty()) return READS_AND_WRITES;
    return specs.size() == 1 && !specs.getFirst().varies() ? specs.getFirst().flags() : null;
  }

  /** What it does with the key at each position. */
  public IntFunction<List<String>> flagsOfKeys(String name, Args args) {
    List<KeySpec> specs = of(name).keySpecs();
    if (specs.size() == 1 && specs.getFirst().varies()) {
      List<String> flags = variable(name, args);
      return position -> flags;
    }
    Map<Integer, List<String>> flags = new HashMap<>();
    for (KeySpec spec : specs) spec.positions(args, position -> flags.put(position, spec.flags()));
    return position -> flags.getOrDefault(position, specs.isEmpty() ? READS_AND_WRITES : specs.getLast().flags());
  }

  /** Where the arguments decide: SET and DELEX read with GET or a condition, BITFIELD writes with anything but GET. */
  private static List<String> variable(String name, Args args) {
    if (name.equals("delex")) return args.count() > 2 ? List.of("RW", "access", "delete") : List.of("RM", "delete");
    if (name.equals("set")) {
      for (int i = 3; i < args.count(); i++)
        if (args.is(i, "GET") || args.length(i) > 2 && args.text(i).regionMatches(true, 0, "IF", 0, 2))
          return READS_AND_WRITES;
      return OVERWRITES;
    }
    int at = 2;
    while (at < args.count() && (args.is(at, "GET") || args.is(at, "OVERFLOW"))) at += args.is(at, "GET") ? 3 : 2;
    return at == args.count() ? READS : READS_AND_WRITES;
  }
}
