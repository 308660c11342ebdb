package io.vertikv.proof.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.resp.server.TestServer;
import io.vertikv.search.command.SearchCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandReferenceTest {
  private static final Path PAGE = Path.of("../../docs/reference/redis-commands.md");
  private static final List<CommandSpec> TABLE = Stream
      .concat(TestServer.table().all().stream(), SearchCommands.TABLE.stream()).toList();

  @Test
  void thePageSaysWhatTheTableSays() throws IOException {
    String wanted = CommandReference.markdown(TABLE);
    if (Boolean.getBoolean("rewrite")) Files.writeString(PAGE, wanted);
    assertEquals(wanted, Files.readString(PAGE), PAGE + " is stale: run this test with -Drewrite=true");
  }

  @Test
  void everyCommandIsDocumented() {
    List<String> silent = new ArrayList<>();
    for (CommandSpec command : TABLE) {
      note(command, "", silent);
      for (CommandSpec sub : command.subcommands()) note(sub, command.name() + " ", silent);
    }
    assertEquals(List.of(), silent);
  }

  private static void note(CommandSpec command, String container, List<String> silent) {
    if (command.doc().summary().isEmpty() || command.doc().complexity().isEmpty())
      silent.add(container + command.name());
  }

  @Test
  void everyCommandWithKeysHasKeySpecifications() {
    List<String> differing = new ArrayList<>();
    for (CommandSpec top : TABLE) {
      for (CommandSpec command : top.subcommands().isEmpty() ? List.of(top) : top.subcommands()) {
        boolean hasKeys = command.keys().fixed().first() != 0 || command.keys().movable();
        if (command.keySpecs().isEmpty() == hasKeys) differing.add(top.name() + " " + command.name());
      }
    }
    assertEquals(List.of(), differing);
  }
}
