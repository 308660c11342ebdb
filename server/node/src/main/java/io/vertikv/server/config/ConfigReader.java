package io.vertikv.server.config;

import io.vertikv.server.config.choice.NodeRole;
import io.vertikv.server.config.file.SettingsFile;
import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.config.setting.OtelVariables;
import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingOrigin;
import io.vertikv.server.config.setting.SettingValue;
import io.vertikv.server.config.setting.SettingValues;
import io.vertikv.server.config.setting.Spelling;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads a configuration: flag before environment before file before default. All problems are collected and refused
 * together, so that nobody has to fix a file one error at a time.
 */
public final class ConfigReader {
  /** What was written for a setting, and where. */
  private record Written(String text, SettingOrigin origin) {}

  private static final Pattern BEFORE_SECRET = Pattern
      .compile("(?is)(requirepass|masterauth|primaryauth|password|secret)(?:-previous)?[^\\w-].*");

  private final Machine machine;
  private final Map<String, Setting<?>> known = new LinkedHashMap<>();
  private final Map<String, Written> written = new LinkedHashMap<>();
  private final List<String> problems = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  private ConfigReader(Machine machine) {
    this.machine = machine;
    NodeConfig.settings().forEach(setting -> known.put(setting.path(), setting));
  }

  /** Throws {@link ConfigRefused} when anything is unknown, malformed, out of range or does not fit together. */
  public static EffectiveConfig read(ConfigSources sources, Machine machine) {
    ConfigReader reader = new ConfigReader(machine);
    sources.file().ifPresent(reader::takeFile); // weakest first: later ones overwrite
    reader.takeEnvironment(sources.environment());
    reader.takeFlags(sources.flags());
    OtelVariables otel = OtelVariables.in(sources.environment());
    if (!otel.byName().isEmpty()) reader.takeOtel(otel);
    return reader.resolve(otel);
  }

  private void takeOtel(OtelVariables otel) {
    takeIfMissing(TracingConfig.ENDPOINT, () -> otel.endpoint(machine, notes::add));
    if (!written.containsKey(TracingConfig.ENDPOINT.path())) return;
    otel.turnedOffBy().ifPresentOrElse(variable -> notes.add("tracing is off because of " + variable), () -> {
      takeIfMissing(TracingConfig.ONE_IN, () -> otel.oneIn(notes::add));
      otel.noteUnused(notes::add);
    });
  }

  private void takeIfMissing(Setting<?> setting, Supplier<Optional<OtelVariables.Given>> source) {
    if (written.containsKey(setting.path())) return;
    source.get()
        .ifPresent(given -> take(setting.path(), given.text(), SettingOrigin.Source.ENVIRONMENT, given.variable()));
  }

  private void takeFlags(Map<String, String> flags) {
    new TreeMap<>(flags)
        .forEach((path, text) -> take(path, text, SettingOrigin.Source.FLAG, "--" + path.replace('.', '-')));
  }

  private void takeEnvironment(Map<String, String> environment) {
    Map<String, String> pathOf = known.values().stream().collect(Collectors.toMap(Setting::variable, Setting::path));
    new TreeMap<>(environment).forEach((variable, text) -> {
      if (Variables.mayBeSetting(variable, text))
        take(pathOf.getOrDefault(variable, variable), text, SettingOrigin.Source.ENVIRONMENT, variable);
    });
  }

  private void takeFile(Path path) {
    SettingsFile file = SettingsFile.read(path, known.keySet());
    problems.addAll(file.problems());
    notes.addAll(file.notes());
    Set<String> withSecret = file.entries().stream()
        .filter(entry -> known.containsKey(entry.path()) && known.get(entry.path()).secret())
        .map(SettingsFile.Entry::where).collect(Collectors.toSet());
    for (SettingsFile.Entry entry : file.entries()) {
      if (!known.containsKey(entry.path()) && withSecret.contains(entry.where()))
        problems.add("unknown setting (" + entry.where() + "); if it is part of the password, quote the password");
      else if (known.containsKey(entry.path()) && entry.text().indexOf('\uFFFD') >= 0)
        problems.add(entry.path() + " (" + entry.where() + "): is not UTF-8; save the file as UTF-8");
      else if (known.containsKey(entry.path()) && mayBeCut(entry))
        problems.add(entry.path() + " (" + entry.where() + "): # and // begin a comment, which would cut the value. "
            + "Put double quotes around the value, or a space before the comment");
      else if (known.containsKey(entry.path()) && known.get(entry.path()).secret()
          && !entry.text().equals(entry.text().strip()))
        problems.add(entry.path() + " (" + entry.where() + "): must not begin or end with a space");
      else take(entry.path(), entry.text(), SettingOrigin.Source.FILE, entry.where());
    }
  }

  /** A comment without a space before it is harmless only if the setting could not have it as a part of its value, as in {@code port = 1#one}. */
  private boolean mayBeCut(SettingsFile.Entry entry) {
    Setting<?> setting = known.get(entry.path());
    return !entry.attachedComment().isEmpty()
        && (setting.secret() || setting.kind().accepts(entry.text() + entry.attachedComment(), machine));
  }

  private void take(String path, String text, SettingOrigin.Source source, String where) {
    if (known.containsKey(path)) {
      written.put(path, new Written(text, new SettingOrigin(source, where)));
      return;
    }
    // A line without its = makes the value a part of the name.
    String name = cutAtSecret(path.replaceFirst("^\"", "").replaceFirst("(?s)[^\\w.-].*", ""));
    problems.add("unknown setting " + name + " (" + where + ")" + Spelling.nearest(name, known.keySet())
        .map(meant -> "; did you mean " + meant + "?").orElse("; `vertikv config --reference` lists them all"));
  }

  /** A slip can put a password into another setting: two lines run together, or a URL for an address. */
  private static String cutAtSecret(String text) {
    return BEFORE_SECRET.matcher(text).replaceFirst("$1 (hidden)").replaceFirst("(?s)^.*@", "(hidden)@");
  }

  private EffectiveConfig resolve(OtelVariables otel) {
    Map<String, SettingValue<?>> values = new LinkedHashMap<>();
    SettingValue<List<NodeRole>> roles = valueOf(ClusterConfig.ROLES, machine);
    Machine used = roles != null && roles.value().contains(NodeRole.GATEWAY) ? machine.ofGateway() : machine;
    known.values().forEach(setting -> {
      SettingValue<?> value = setting.equals(ClusterConfig.ROLES) ? roles : valueOf(setting, used);
      if (value != null) values.put(setting.path(), value);
    });
    if (!problems.isEmpty()) throw new ConfigRefused(problems);
    SettingValues complete = new SettingValues(values, otel);
    try {
      return new EffectiveConfig(NodeConfig.from(complete), complete.all(), notes);
    } catch (IllegalArgumentException doesNotFitTogether) {
      throw new ConfigRefused(List.of(doesNotFitTogether.getMessage()));
    }
  }

  /** Null when refused; the problem is then noted. */
  private <T> SettingValue<T> valueOf(Setting<T> setting, Machine used) {
    Written found = written.getOrDefault(setting.path(), new Written(setting.defaultText(), SettingOrigin.DEFAULT));
    try {
      return new SettingValue<>(setting, setting.kind().read(found.text(), used), found.text(), found.origin());
    } catch (IllegalArgumentException refused) {
      String shown = setting.secret() ? "(hidden)" : cutAtSecret(found.text());
      problems.add("%s = %s (%s): %s".formatted(setting.path(), shown, found.origin(), refused.getMessage()));
      return null;
    }
  }
}
