package io.vertikv.server.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModuleConfigsTest {
  @ParameterizedTest
  @CsvSource({"65536, 10000, 51440", "65536, 60000, 16384", "4096, 10000, 1024", "512, 10000, 256",
      "1073741816, 10000, 1000000"})
  void theEngineGetsTheFilesThatClientsLeaveButAtLeastAQuarter(long processLimit, int connections, int files) {
    assertEquals(files, ModuleConfigs.engineFiles(processLimit, connections));
  }
}
