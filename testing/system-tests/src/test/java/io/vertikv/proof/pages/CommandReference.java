package io.vertikv.proof.pages;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandSpec.Group;
import io.vertikv.redis.command.MissingCommands;
import io.vertikv.redis.command.ReferenceSyntax;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes {@code docs/reference/redis-commands.md} from the command table. What differs from Redis is not in the table: it stands in
 * {@code redis-differences.md} beside this class, which everybody extends who adds a difference.
 */
final class CommandReference {
  private static final String HEAD = """
      # Redis commands

      Every command has all options of Redis 8.8, with its replies and its error texts, unless [the last section](#differences-to-redis) says
      otherwise. A command that is not here answers `ERR unknown command`. The commands `TIKV.*` are described with [the change feed](../use/changes.md#tikvs-transactions).

      Most of Redis' commands are only named here, because Redis' manual describes them.
      `COMMAND DOCS name` gives the arguments and a summary of any command, and its complexity in VertiKV, which can differ from Redis'.

      <!-- Generated from the command table and from redis-differences.md. To renew it, run
      mvn -q -pl testing/system-tests -am test -Dtest=CommandReferenceTest -Drewrite=true -Dsurefire.failIfNoSpecifiedTests=false -->
      """;
  /** What the table has in place of a version of Redis for a command that Redis lacks. */
  private static final String OWN = "VertiKV";

  /** A command or subcommand, with the name by which a client calls it. */
  private record Entry(String name, CommandSpec.Doc doc) {
    boolean isOwn() { return doc.since().equals(OWN); }
  }

  private CommandReference() {}

  static String markdown(Collection<CommandSpec> table) {
    StringBuilder text = new StringBuilder(HEAD);
    for (Group group : Group.values()) {
      List<Entry> entries = table.stream().filter(command -> command.doc().group() == group)
          .sorted(Comparator.comparing(CommandSpec::name)).flatMap(CommandReference::entries).toList();
      if (entries.isEmpty()) continue;
      text.append("\n## ").append(title(group)).append('\n');
      addOfRedis(text, group, entries.stream().filter(entry -> !entry.isOwn()).toList());
      addOwn(text, entries.stream().filter(Entry::isOwn).toList());
    }
    text.append("\n## Commands of Redis 8.8 that are missing\n\n| commands | why |\n|---|---|\n");
    for (MissingCommands.Group group : MissingCommands.ALL) {
      text.append(group.names().stream().map(name -> '`' + name.toUpperCase(Locale.ROOT).replace('|', ' ') + '`')
          .collect(Collectors.joining(", ", "| ", " | ")))
          .append(cell(group.reason())).append(" |\n");
    }
    return text.append('\n').append(differences()).toString();
  }

  private static String title(Group group) {
    if (group == Group.HYPERLOGLOG) return "HyperLogLog";
    if (group == Group.TIKV) return "TiKV";
    String words = group.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }

  /** A command with subcommands is shown by those, unless it also runs alone. Each such command has a HELP, which is left out. */
  private static Stream<Entry> entries(CommandSpec command) {
    Stream<Entry> subcommands = command.subcommands().stream().filter(sub -> !sub.name().equals("HELP"))
        .map(sub -> new Entry(command.name() + " " + sub.name(), sub.doc()));
    boolean runsAlone = command.subcommands().isEmpty() || command.arity() == -1;
    return runsAlone ? Stream.concat(Stream.of(new Entry(command.name(), command.doc())), subcommands) : subcommands;
  }

  private static void addOfRedis(StringBuilder text, Group group, List<Entry> entries) {
    if (entries.isEmpty()) return;
    text.append('\n');
    if (group == Group.CLUSTER) { // Redis' manual cannot say what these mean without Redis Cluster's bus and redirections
      for (Entry entry : entries)
        text.append("- `").append(entry.name()).append("`: ").append(entry.doc().summary()).append('\n');
    } else {
      text.append(entries.stream().map(entry -> '`' + entry.name() + '`').collect(Collectors.joining(", ", "", "\n")));
    }
  }

  private static void addOwn(StringBuilder text, List<Entry> entries) {
    if (entries.isEmpty()) return;
    text.append("\n| VertiKV's own command | complexity | what it does |\n|---|---|---|\n");
    for (Entry entry : entries) {
      String syntax = entry.doc().arguments().isEmpty() ? "" : " " + ReferenceSyntax.of(entry.doc().arguments());
      text.append("| `").append(entry.name()).append(cell(syntax)).append("` | ").append(cell(entry.doc().complexity()))
          .append(" | ").append(cell(entry.doc().summary())).append(" |\n");
    }
  }

  private static String cell(String text) { return text.replace("|", "\\|"); }

  private static String differences() {
    try (InputStream in = CommandReference.class.getResourceAsStream("redis-differences.md")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
