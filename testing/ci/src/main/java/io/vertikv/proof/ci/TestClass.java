package io.vertikv.proof.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A class that Surefire runs, as far as its source shows. A class counts as slow if it may have a slow test: selecting a class in
 * error costs nothing, while a slow test that no run selects would be lost.
 *
 * @param file relative to the root of the checkout
 */
record TestClass(String module, String file, boolean hasSlowTests, boolean hasLongTests) {
  private static final Pattern SUREFIRE_NAME = Pattern.compile("Test\\w*|\\w*(Test|Tests|TestCase)");
  private static final Pattern SUPERTYPES = Pattern.compile("\\b(?:extends|implements)\\s([^{;(]*)|@(\\w+)");
  private static final Pattern IN_VIRTUAL_TIME = Pattern.compile(".*/io/vertikv/(raft|placement/sim|proof/sim)/.*");
  private static final String LONG_TAG = "@Tag(\"long\")";

  private record Source(String module, String file, String text) {}

  String name() { return nameOf(file); }

  /** Such a class only computes, so it can wait for the CPU as long as it takes. */
  boolean runsInVirtualTime() {
    return IN_VIRTUAL_TIME.matcher(file).matches();
  }

  static List<TestClass> findAll(Path root, List<String> modules) throws IOException {
    Map<String, Source> sources = new HashMap<>();
    for (String module : modules) {
      Path folder = root.resolve(module).resolve("src/test/java");
      if (!Files.isDirectory(folder)) continue;
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
          String path = root.relativize(file).toString();
          Source twin = sources.put(nameOf(path), new Source(module, path, Files.readString(file)));
          if (twin != null && SUREFIRE_NAME.matcher(nameOf(path)).matches())
            throw new SelectionRefused("two test classes have one name: " + twin.file() + " and " + path);
        }
      }
    }
    List<TestClass> found = new ArrayList<>();
    sources.forEach((name, source) -> {
      if (!SUREFIRE_NAME.matcher(name).matches() || source.text().contains("abstract class " + name + " ")) return;
      List<String> texts = withInherited(name, sources, new HashSet<>());
      boolean onlyLong = source.text().contains("\n" + LONG_TAG);
      found.add(new TestClass(source.module(), source.file(),
          !onlyLong && texts.stream().anyMatch(text -> text.contains("@Tag(")),
          texts.stream().anyMatch(text -> text.contains(LONG_TAG))));
    });
    return found;
  }

  /** A test also has the tags of its superclasses, its interfaces and its annotations. */
  private static List<String> withInherited(String name, Map<String, Source> sources, Set<String> visited) {
    Source source = sources.get(name);
    if (source == null || !visited.add(name)) return List.of();
    List<String> texts = new ArrayList<>(List.of(source.text()));
    SUPERTYPES.matcher(source.text()).results()
        .flatMap(match -> Stream.of((match.group(1) != null ? match.group(1) : match.group(2)).split("\\W+")))
        .forEach(type -> texts.addAll(withInherited(type, sources, visited)));
    return texts;
  }

  static String nameOf(String file) {
    return file.substring(file.lastIndexOf('/') + 1, file.length() - ".java".length());
  }
}
