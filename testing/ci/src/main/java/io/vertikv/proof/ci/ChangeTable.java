package io.vertikv.proof.ci;

import io.vertikv.proof.ci.CiCheck.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The file {@code .ci/change-table}, which explains its own rows: the checks that a change calls for. */
final class ChangeTable {
  private static final String CORE_ROW = "core:";
  private static final String SYSTEM_TESTS = "testing/system-tests";
  /** With more changed files the linter reads the whole module, so that a selection stays short enough to be an argument. */
  private static final int LINTED_FILES_MAX = 25;

  /** What one change calls for. */
  static final class Demand {
    private final Set<CiCheck> required = new TreeSet<>();
    private final Set<CiCheck> related = new TreeSet<>();
    private boolean needsSeeds;

    Set<CiCheck> required() { return required; }

    /** These checks go first where the budget has room. */
    Set<CiCheck> related() { return related; }

    boolean needsSeeds() { return needsSeeds; }
  }

  private final Catalog catalog;
  private final Map<String, List<String>> rows = new LinkedHashMap<>();

  ChangeTable(Path root, Catalog catalog) throws IOException {
    this.catalog = catalog;
    for (String line : Files.readAllLines(root.resolve(".ci/change-table"))) {
      if (line.isBlank() || line.startsWith("#")) continue;
      List<String> words = List.of(line.strip().split("\\s+"));
      rows.computeIfAbsent(words.getFirst(), _ -> new ArrayList<>()).addAll(words.subList(1, words.size()));
    }
    // A misspelt name would otherwise show only after a change of its row's files.
    rows.forEach((path, words) -> words.forEach(word -> add(path, word, new Demand())));
  }

  /** The beginnings of paths that have a row. */
  List<String> paths() {
    return rows.keySet().stream().filter(path -> !path.equals(CORE_ROW)).toList();
  }

  /** The slow tests that every run of CI has. */
  List<CiCheck> core() {
    return rows.getOrDefault(CORE_ROW, List.of()).stream().map(Kind.SLOW::of).toList();
  }

  Demand demandOf(Change change) {
    Demand demand = new Demand();
    for (String path : change.paths()) addPath(path, demand);
    change.paths().stream().filter(catalog::isJavaSource)
        .collect(Collectors.groupingBy(file -> catalog.moduleOf(file).orElseThrow())).forEach((module, files) -> {
          for (String linted : files.size() > LINTED_FILES_MAX ? List.of(module) : files)
            demand.required.add(Kind.LINT.of(linted));
        });
    if (!change.mutationLines().isEmpty()) demand.related.addAll(catalog.ofKind(Kind.MUTATION));
    Set<String> words = Set.copyOf(List.of(change.mutationLines().split("\\W+")));
    catalog.ofKind(Kind.MUTATION).stream().filter(check -> words.contains(check.name())).forEach(demand.required::add);
    return demand;
  }

  private void addPath(String path, Demand demand) {
    String module = catalog.moduleOf(path).orElse(null);
    if (module == null) {
      addRows(path, demand);
    } else if (path.startsWith(module + "/src/test/java/") && path.endsWith("Test.java")) {
      require(tests(test -> test.file().equals(path)), demand);
    } else if (path.startsWith(SYSTEM_TESTS + "/src/test/java/")) {
      String folder = path.substring(0, path.lastIndexOf('/') + 1);
      relate(tests(test -> test.file().startsWith(folder)), demand);
    } else if (path.endsWith(".md")) {
      relate(inPackage("proof.pages"), demand);
    } else {
      relate(tests(test -> test.module().equals(module)), demand);
      if (!path.startsWith(module + "/src/test/")) addRows(path, demand);
    }
  }

  private void addRows(String path, Demand demand) {
    for (String row : paths()) if (path.startsWith(row)) rows.get(row).forEach(word -> add(row, word, demand));
  }

  private void add(String row, String word, Demand demand) {
    if (word.equals("seeds")) {
      demand.needsSeeds = true;
    } else if (word.equals("lint")) {
      demand.required.addAll(catalog.ofKind(Kind.LINT));
    } else if (word.equals("slow")) {
      require(tests(test -> row.startsWith(test.module() + "/")), demand);
    } else if (word.contains("*")) {
      Pattern names = Pattern.compile(word.replace("*", ".*"));
      relate(some(word, tests(test -> names.matcher(test.name()).matches())), demand);
    } else if (Character.isUpperCase(word.charAt(0))) {
      require(some(word, tests(test -> test.name().equals(word))), demand);
    } else {
      relate(some(word, inPackage(word)), demand);
    }
  }

  private static List<TestClass> some(String word, List<TestClass> found) {
    if (found.isEmpty()) throw new SelectionRefused(".ci/change-table has the word " + word + ", which fits no test");
    return found;
  }

  private List<TestClass> inPackage(String name) {
    String folder = "/src/test/java/io/vertikv/" + name.replace('.', '/') + "/";
    return tests(test -> test.file().contains(folder));
  }

  private List<TestClass> tests(Predicate<TestClass> wanted) {
    return catalog.tests().stream().filter(wanted).toList();
  }

  private void require(List<TestClass> tests, Demand demand) {
    relate(tests, demand);
    demand.required.addAll(slowChecks(tests));
    if (tests.stream().anyMatch(test -> test.name().equals(Catalog.MUTATIONS_CLASS)))
      demand.required.add(catalog.ofKind(Kind.MUTATION).getFirst());
    demand.needsSeeds |= tests.stream().anyMatch(test -> test.name().equals(Catalog.SEEDS_CLASS));
  }

  private void relate(List<TestClass> tests, Demand demand) {
    for (TestClass test : tests) demand.required.add(Kind.QUICK.of(test.name()));
    demand.related.addAll(slowChecks(tests));
  }

  private List<CiCheck> slowChecks(List<TestClass> tests) {
    return tests.stream().map(test -> Kind.SLOW.of(test.name())).filter(catalog::has).toList();
  }
}
