package io.vertikv.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.config.choice.ClusterMode;
import io.vertikv.server.config.choice.LogFormat;
import io.vertikv.server.config.choice.LogLevel;
import io.vertikv.server.config.choice.SyncSetting;
import io.vertikv.server.config.choice.TransportChoice;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingOrigin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReferenceConfigTest {
  private static final Path FILE = Path.of("../../deploy/vertikv.conf");
  private static final Machine MACHINE = new Machine(4, 8L << 30, 2L << 30);

  @Test
  void theReferenceFileIsWhatTheCodeGenerates() throws IOException {
    if (Boolean.getBoolean("rewrite")) Files.writeString(FILE, ReferenceConfig.text());
    assertEquals(ReferenceConfig.text(), Files.readString(FILE),
        "run again with -Drewrite=true and look at the difference");
  }

  @Test
  void theReferenceFileWithEverythingUncommentedIsTheDefaultConfiguration(@TempDir Path folder) throws IOException {
    StringBuilder uncommented = new StringBuilder();
    for (String line : ReferenceConfig.text().split("\n"))
      uncommented.append(line.matches(" *# [a-z-]+ = .*") ? line.replaceFirst("# ", "") : line).append('\n');
    Path file = Files.writeString(folder.resolve("all.conf"), uncommented.toString());
    EffectiveConfig config = ConfigReader.read(new ConfigSources(Map.of(), Map.of(), Optional.of(file)), MACHINE);
    assertEquals(NodeConfig.defaults(MACHINE), config.node());
    assertTrue(config.values().stream().allMatch(value -> value.origin().source() == SettingOrigin.Source.FILE),
        "a setting is missing in the file");
  }

  @Test
  void theDefaultsThatPeopleRelyOnStay() {
    NodeConfig config = NodeConfig.defaults(MACHINE);
    assertEquals(new ListenConfig(6379, "127.0.0.1", 9379, 16379), config.listen());
    assertEquals(
        new StorageConfig(Path.of("./data"), SyncSetting.ALWAYS, 1000, 64 << 20, 1 << 30, 0,
            MACHINE.processors() * (8L << 20), 256 << 20, 0, 60_000),
        config.storage());
    assertEquals(
        new ServerConfig("", "", 16, 2, TransportChoice.AUTO, 1024, 0, 10_000, "", ClusterMode.AUTO, false, 300_000,
            "", 5_000, OptionalInt.empty(), 0, 0, List.of("mymaster")),
        config.server());
    assertEquals(
        new LimitsConfig(10_000, 16 << 20, 4 << 20, 64 << 10, 16 << 10, 10, 10_000, 64 << 20, 256 << 20, 67 << 20,
            169 << 20, 256 << 20, 30_000, 20, new LimitsConfig.Subscribers(32 << 20, 8 << 20, 60_000, 90 << 20)),
        config.limits());
    assertEquals(new RegionLimitsConfig(45 << 20, 5000), config.region());
    assertEquals(new CleaningConfig(0, 1000, 3_600_000, 0, 100, 1000), config.cleaning());
    assertEquals(new DiagnosticsConfig(10_000, 128, 0, LogLevel.INFO, LogFormat.PLAIN, 500), config.watch());
  }

  @Test
  void noTwoSettingsShareAFlagOrAVariable() {
    Set<String> names = new HashSet<>(Variables.LAUNCHER);
    names.add("--config");
    for (Setting<?> setting : NodeConfig.settings()) {
      assertTrue(names.add(setting.flag()), setting.flag());
      assertTrue(names.add(setting.variable()), setting.variable());
    }
  }

  @Test
  void theVariablesOfTheLauncherAreNotTakenForSettings() throws IOException {
    Matcher names = Pattern.compile("VERTIKV_[A-Z_]+").matcher(Files.readString(Path.of("../../bin/vertikv")));
    while (names.find()) assertTrue(Variables.LAUNCHER.contains(names.group()), names.group());
  }
}
