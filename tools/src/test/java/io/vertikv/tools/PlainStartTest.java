package io.vertikv.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.server.config.NodeConfig;
import io.vertikv.server.shell.NodeServices;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainStartTest {
  @ParameterizedTest
  @ValueSource(strings = {"start", "start --port 1", "start --port=1 --data ./x",
      "start --config a.conf --limits-bulk-length 1MiB", "start --server-requirepass a=b",
      "start --cluster shop --bind 0.0.0.0 --requirepass secret --join a:16379,b:16379,c:16379"})
  void aPlainStartIsReadAsPicocliReadsIt(String line) {
    String[] arguments = line.split(" ");
    Map<String, String> usual = SettingOptions
        .flags(Commands.of(NodeServices.NONE, List.of()).parseArgs(arguments).subcommand());
    assertEquals(Optional.of(usual), PlainStart.flags(arguments));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "config", "start --help", "start --port", "start --port=", "start --port --bind",
      "start --prot 1", "start --port 1 --port 2", "start --requirepass a --server-requirepass b", "start 6379",
      "start -h", "--version"})
  void everythingElseIsLeftToPicocli(String line) {
    assertEquals(Optional.empty(), PlainStart.flags(line.isEmpty() ? new String[0] : line.split(" ")));
  }

  @Test
  void everySettingCanBeGiven() {
    for (var setting : NodeConfig.settings())
      assertEquals(Optional.of(Map.of(setting.flag(), "x")),
          PlainStart.flags(new String[]{"start", setting.flag(), "x"}));
  }
}
