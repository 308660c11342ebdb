package io.vertikv.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.shell.ExitCode;
import io.vertikv.server.shell.NodeServices;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Walks the whole tree of commands, so a new one takes part by itself. No command is run: they are parsed, or refused. */
class HelpRequestsTest {
  private static final String HOST = "127.0.0.2";

  private final StringWriter said = new StringWriter();
  private final CommandLine root = Commands.of(NodeServices.NONE, List.of()).setOut(new PrintWriter(said, true))
      .setErr(new PrintWriter(said, true));

  private static Stream<CommandLine> tree(CommandLine command) {
    return Stream.concat(Stream.of(command),
        command.getSubcommands().values().stream().distinct().flatMap(HelpRequestsTest::tree));
  }

  private static String[] line(CommandLine command, String... more) {
    List<String> words = new ArrayList<>(List.of(more));
    for (CommandLine at = command; at.getParent() != null; at = at.getParent()) words.addFirst(at.getCommandName());
    return words.toArray(String[]::new);
  }

  private static OptionSpec option(CommandLine command, String name) {
    return command.getCommandSpec().findOption(name);
  }

  @Test
  void minusHWithAValueNamesTheHostWhereThereIsOne() {
    List<CommandLine> withHost = tree(root).filter(command -> option(command, "--host") != null).toList();
    assertTrue(withHost.size() >= 6, withHost.size() + " commands");
    for (CommandLine command : withHost) {
      // Required arguments are left out.
      command.getCommandSpec().parser().collectErrors(true);
      CommandLine.ParseResult parsed = root.parseArgs(line(command, "-h", HOST));
      while (parsed.hasSubcommand()) parsed = parsed.subcommand();
      assertEquals(HOST, parsed.matchedOptionValue("--host", ""), command.getCommandName());
      assertTrue(!parsed.isUsageHelpRequested(), command.getCommandName());
    }
  }

  @Test
  void helpAloneSucceedsAndHelpWithArgumentsDoesNot() {
    int asked = 0;
    for (CommandLine command : tree(root).toList()) {
      for (String flag : List.of("-h", "--help")) {
        if (option(command, flag) == null || !option(command, flag).usageHelp()) continue;
        String name = String.join(" ", line(command, flag));
        assertEquals(ExitCode.OK, root.execute(line(command, flag)), name);
        assertEquals(ExitCode.USAGE, root.execute(line(command, flag, "--port", "1")), name);
        if (option(command, "--host") == null)
          assertNotEquals(ExitCode.OK, root.execute(line(command, flag, HOST)), name);
        asked++;
      }
    }
    assertTrue(asked > 50, asked + " were asked");
  }

  @Test
  void theRefusalSaysThatNothingWasDone() {
    assertEquals(ExitCode.USAGE, root.execute("backup", "-h", HOST, "create", "folder"));
    assertEquals(ExitCode.USAGE, root.execute("--version", "ctl", "status", "--json"));
    assertEquals(ExitCode.USAGE, root.execute("ctl", "status", "-h", HOST));
    assertTrue(said.toString().endsWith("take no other arguments. A node is named with --admin HOST:PORT.\n"),
        said::toString);
  }
}
