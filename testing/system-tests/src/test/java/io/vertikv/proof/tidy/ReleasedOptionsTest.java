package io.vertikv.proof.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.ProofMain;
import io.vertikv.server.shell.NodeServices;
import io.vertikv.tools.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Scripts name the commands, trials and options of a release, so none may vanish. A line of the list has a command, a colon and the
 * options. {@code -Drewrite=true} adds to the list when a release is made, and removes nothing.
 */
class ReleasedOptionsTest {
  private static final Path LIST = Path.of("src/test/resources/io/vertikv/proof/tidy/released-options.txt");

  @Test
  void everyReleasedCommandAndOptionIsAccepted() throws IOException {
    Map<String, Set<String>> present = new TreeMap<>();
    // The commands after `trial` are aliases of the same trials.
    collect("vertikv", Commands.of(NodeServices.NONE, ProofMain.commands().subList(0, 1)).getCommandSpec(), present);
    Map<String, Set<String>> released = read();
    assertEquals(List.of(), missing(released, present), "released, but not accepted");
    if (ProjectVersion.release().isEmpty()) return;
    if (Boolean.getBoolean("rewrite")) write(present);
    assertEquals(List.of(), missing(present, read()), LIST + " is stale: run this test with -Drewrite=true");
  }

  private static void collect(String name, CommandSpec command, Map<String, Set<String>> all) {
    all.put(name, new TreeSet<>(command.optionsMap().keySet()));
    all.get(name).addAll(command.negatedOptionsMap().keySet());
    command.subcommands().forEach((word, subcommand) -> collect(name + " " + word, subcommand.getCommandSpec(), all));
  }

  private static List<String> missing(Map<String, Set<String>> wanted, Map<String, Set<String>> found) {
    List<String> missing = new ArrayList<>();
    wanted.forEach((command, options) -> {
      if (!found.containsKey(command)) missing.add(command);
      else
        options.stream().filter(option -> !found.get(command).contains(option))
            .forEach(option -> missing.add(command + " " + option));
    });
    return missing;
  }

  private static Map<String, Set<String>> read() throws IOException {
    Map<String, Set<String>> commands = new TreeMap<>();
    for (String line : Files.readAllLines(LIST)) {
      String[] parts = line.split(": ?", 2);
      commands.put(parts[0], parts[1].isEmpty() ? Set.of() : new TreeSet<>(List.of(parts[1].split(" ", -1))));
    }
    return commands;
  }

  private static void write(Map<String, Set<String>> commands) throws IOException {
    Files.write(LIST, commands.entrySet().stream()
        .map(command -> (command.getKey() + ": " + String.join(" ", command.getValue())).strip()).toList());
  }
}
