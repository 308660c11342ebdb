package io.vertikv.server.config.file;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.io.File;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** HOCON, with two differences: addresses and labels need no quotes, and a missing include is an error. */
final class HoconFile implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
  private static final ConfigParseOptions REQUIRED = ConfigParseOptions.defaults().setAllowMissing(false);
  private static final String ADDRESS = "(?:[\\w.%-]+|\\[[\\p{XDigit}:.]+]):\\d+";
  private static final String ADDRESSES = ADDRESS + "(?:\\s*,\\s*" + ADDRESS + ")*+";
  private static final String LABEL = "[\\w./:-]+=[\\w./:-]+";
  private static final String TEXT_OR_COMMENT = "\"\"\"(?s:.*?)\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|(?:#|//).*";
  /** Each of these values is an error in plain HOCON, so quoting it changes the meaning of no valid file. */
  private static final Pattern UNQUOTED = Pattern.compile(TEXT_OR_COMMENT
      + "|(?<key>\\b(?:join|advertise|bind|labels)[ \\t]*[=:][ \\t]*)(?:\\[(?<list>\\s*" + ADDRESSES
      + "\\s*),?\\s*]|(?<value>"
      + ADDRESSES + "|\\p{XDigit}*:[\\p{XDigit}.]*:[\\p{XDigit}:.]*|" + LABEL + "(?:," + LABEL + ")*+))");

  private final Path file;
  private final int depth;
  /** Shared with the included files. */
  private final AmbiguousValues ambiguous;

  private HoconFile(Path file, int depth, AmbiguousValues ambiguous) {
    this.ambiguous = ambiguous;
    this.file = file;
    this.depth = depth;
  }

  /** The library's messages quote the text around an error, so only their place is passed on. */
  static List<SettingsFile.Entry> read(Path file, String text) {
    try {
      HoconFile first = new HoconFile(file, 0, new AmbiguousValues());
      Config config = first.resolved(first.parse(text));
      return config.entrySet().stream().sorted(Comparator.comparingInt(each -> each.getValue().origin().lineNumber()))
          .map(each -> first.entry(config, each)).toList();
    } catch (ConfigException malformed) {
      throw new UnreadableFile(malformed.origin() == null ? file : malformed.origin().description(),
          switch (malformed) {
            case ConfigException.UnresolvedSubstitution _ ->
              "${...} names nothing that is set. If it is part of a value, quote the value";
            case ConfigException.IO _ -> "is included, so it must be readable";
            default ->
              "syntax error at or before this line. Write name = value, close each brace, bracket and quote, and put "
                  + "double quotes around a value that has any of $\"{}[]:=,+#`^?!@*&\\";
          });
    }
  }

  /** The library follows substitutions by recursion, without a limit. */
  private Config resolved(Config config) {
    try {
      return config.resolve();
    } catch (StackOverflowError _) {
      throw new UnreadableFile(file, "has too long a chain of ${...} or +=");
    }
  }

  /** A number stays as it was written: the password 007 is not 7. */
  private SettingsFile.Entry entry(Config config, Map.Entry<String, ConfigValue> entry) {
    ConfigValue value = entry.getValue();
    String text = value.valueType() == ConfigValueType.LIST
        ? ((List<?>) value.unwrapped()).stream().map(String::valueOf).collect(Collectors.joining(","))
        : config.getString(entry.getKey());
    String where = value.origin().description();
    return new SettingsFile.Entry(entry.getKey(), text, where, ambiguous.attachedComment(where, entry.getKey()));
  }

  private Config parse(String text) {
    ConfigParseOptions options = REQUIRED.setSyntaxFromFilename(file.toString()).setOriginDescription(file.toString())
        .setIncluder(this);
    if (file.toString().endsWith(".properties")) {
      AmbiguousValues.findInProperties(file, text);
      NestingLimit.checkProperties(file, text);
      return ConfigFactory.parseString(text, options);
    }
    String hocon = quoted(text);
    NestingLimit.checkHocon(file, hocon.replaceAll(TEXT_OR_COMMENT, ""));
    Config config = ConfigFactory.parseString(hocon, options);
    ambiguous.findInHocon(file, hocon);
    return config;
  }

  private static String quoted(String text) {
    return UNQUOTED.matcher(text).replaceAll(found -> {
      String value = found.group("list") != null ? found.group("list") : found.group("value");
      return Matcher.quoteReplacement(value == null ? found.group() : found.group("key") + "\"\"\"" + value + "\"\"\"");
    });
  }

  @Override
  public ConfigObject include(ConfigIncludeContext context, String name) { return included(file.resolveSibling(name)); }

  @Override
  public ConfigObject includeFile(ConfigIncludeContext context, File name) { return included(name.toPath()); }

  /** As in HOCON, a name without its extension stands for all files that have one. */
  private ConfigObject included(Path named) {
    List<Path> files = Stream.of(".conf", ".json", ".properties").map(extension -> Path.of(named + extension))
        .filter(Files::exists).toList();
    return (files.isEmpty() ? List.of(named) : files).stream()
        .map(each -> new HoconFile(each, depth + 1, ambiguous).parse(FileText.read(each, depth + 1)).root())
        .reduce(ConfigObject::withFallback).orElseThrow();
  }

  @Override
  public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
    return ConfigFactory.parseURL(url, REQUIRED).root();
  }

  @Override
  public ConfigObject includeResources(ConfigIncludeContext context, String name) {
    return ConfigFactory.parseResourcesAnySyntax(name, REQUIRED).root();
  }

  /** The library's own includer would skip what is missing. */
  @Override
  public ConfigIncluder withFallback(ConfigIncluder fallback) {
    return this;
  }
}
