package io.vertikv.proof.ci;

import io.vertikv.proof.ci.CiCheck.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** All checks of a checkout. They are read from the sources, so a new test, module or mutation needs no entry anywhere. */
final class Catalog {
  static final String MUTATIONS_FOLDER = "testing/simulator/src/main/java/io/vertikv/proof/sim/mutation/";
  /** These two classes are selected in pieces, by a system property. */
  static final String SEEDS_CLASS = "FixedSeedsTest";
  static final String MUTATIONS_CLASS = "MutationTest";
  /** As in {@value #SEEDS_CLASS}. */
  private static final int SEED_SHARES = 10;
  private static final Pattern MODULE = Pattern.compile("(?m)^    <module>(.*)</module>\\r?$");
  private static final Pattern CONSTANT = Pattern.compile("(?m)^  (?!NONE\\b)([A-Z][A-Z_\\d]+)(?:[(,;]| \\{)");

  private final Path root;
  private final List<String> modules;
  private final Map<String, TestClass> tests = new TreeMap<>();
  private final Set<CiCheck> checks = new TreeSet<>();

  Catalog(Path root) throws IOException {
    this.root = root;
    modules = firstGroups(MODULE, root.resolve("pom.xml"));
    for (String module : modules) checks.add(Kind.LINT.of(module));
    for (TestClass test : TestClass.findAll(root, modules)) {
      tests.put(test.name(), test);
      if (test.hasLongTests()) checks.add(Kind.LONG.of(test.name()));
      if (test.hasSlowTests()) checks.addAll(slowChecksOf(test.name()));
    }
  }

  private static List<String> firstGroups(Pattern pattern, Path file) throws IOException {
    return pattern.matcher(Files.readString(file)).results().map(match -> match.group(1)).toList();
  }

  private List<CiCheck> slowChecksOf(String name) throws IOException {
    return switch (name) {
      case SEEDS_CLASS -> Stream.iterate(0, share -> share + 1).limit(SEED_SHARES)
          .map(share -> Kind.SEEDS.of(share.toString())).toList();
      case MUTATIONS_CLASS -> firstGroups(CONSTANT, root.resolve(MUTATIONS_FOLDER + "Mutation.java")).stream()
          .map(Kind.MUTATION::of).toList();
      default -> List.of(Kind.SLOW.of(name));
    };
  }

  List<String> modules() { return modules; }

  Collection<TestClass> tests() { return tests.values(); }

  List<CiCheck> ofKind(Kind kind) { return checks.stream().filter(check -> check.is(kind)).toList(); }

  /** What takes turns in ordinary runs: everything but the quick tier and the long tests. */
  List<CiCheck> rotating() {
    return checks.stream().filter(check -> !check.is(Kind.LONG)).toList();
  }

  /** The class that runs a check. Empty for the linter and for a whole tier. */
  Optional<TestClass> classOf(CiCheck check) {
    return switch (check.kind()) {
      case TIER, LINT -> Optional.empty();
      case SEEDS -> Optional.ofNullable(tests.get(SEEDS_CLASS));
      case MUTATION -> Optional.ofNullable(tests.get(MUTATIONS_CLASS));
      case QUICK, LONG, SLOW -> Optional.ofNullable(tests.get(check.name()));
    };
  }

  Optional<String> moduleOf(String path) {
    return modules.stream().filter(module -> (path + "/").startsWith(module + "/")).findFirst();
  }

  boolean isJavaSource(String file) {
    return moduleOf(file).filter(module -> file.startsWith(module + "/src/")).isPresent()
        && file.matches(".*/src/\\w+/java/.*\\.java") && Files.isRegularFile(root.resolve(file));
  }

  boolean has(CiCheck check) {
    return switch (check.kind()) {
      case TIER -> check.equals(CiCheck.QUICK_TIER);
      case QUICK -> tests.containsKey(check.name());
      case LINT -> checks.contains(check) || isJavaSource(check.name());
      case SEEDS, MUTATION, LONG, SLOW -> checks.contains(check);
    };
  }

  /** The size of what a check of the linter reads. */
  long sourceBytes(CiCheck lint) throws IOException {
    Path path = root.resolve(lint.name());
    try (Stream<Path> files = Files.walk(Files.isDirectory(path) ? path.resolve("src") : path)) {
      return files.filter(file -> file.toString().endsWith(".java")).mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
