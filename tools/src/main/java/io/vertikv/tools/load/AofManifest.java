package io.vertikv.tools.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of an append only folder of Redis 7, in the order of its manifest: the base, then the increments. */
final class AofManifest {
  private static final String SUFFIX = ".manifest";
  private static final long BYTES_MAX = 1 << 20;
  private static final Pattern WORD = Pattern.compile("\"((?:\\\\.|[^\"\\\\])*+)\"|(\\S+)");

  private AofManifest() {}

  static boolean isOne(Path path) {
    return Files.isDirectory(path) || path.toString().toLowerCase(Locale.ROOT).endsWith(SUFFIX);
  }

  /** @param path the manifest, or its folder */
  static List<Path> files(Path path) throws IOException {
    Path manifest = Files.isDirectory(path) ? find(path) : path;
    if (Files.size(manifest) > BYTES_MAX) throw new IOException(manifest + " is too long for a manifest");
    List<Path> files = new ArrayList<>();
    String text = new String(Files.readAllBytes(manifest), StandardCharsets.UTF_8).replace("\ufeff", "");
    for (String line : text.lines().map(String::strip).filter(each -> !each.isEmpty() && !each.startsWith("#"))
        .toList()) {
      Map<String, String> fields = fields(line);
      String name = fields.getOrDefault("file", "");
      String type = fields.getOrDefault("type", "").toLowerCase(Locale.ROOT);
      if (!name.matches("[^/\\\\\\x00]+") || !type.matches("[bih]"))
        throw new IOException(manifest + " has a line that names no file and its type: " + line);
      if (type.equals("b")) files.addFirst(manifest.resolveSibling(name));
      if (type.equals("i")) files.add(manifest.resolveSibling(name));
    }
    if (files.isEmpty()) throw new IOException(manifest + " names no file");
    return files;
  }

  private static Path find(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      List<Path> found = all.filter(each -> !Files.isDirectory(each) && isOne(each)).toList();
      if (found.size() != 1)
        throw new IOException(
            folder + " has " + found.size() + " files that end with " + SUFFIX + ": name one, or an RDB file");
      return found.getFirst();
    }
  }

  private static Map<String, String> fields(String line) {
    List<String> words = WORD.matcher(line).results()
        .map(word -> word.group(1) == null ? word.group(2) : word.group(1).replaceAll("\\\\(.)", "$1")).toList();
    Map<String, String> fields = new HashMap<>();
    for (int i = 0; i + 1 < words.size(); i += 2) fields.put(words.get(i).toLowerCase(Locale.ROOT), words.get(i + 1));
    return fields;
  }
}
