package io.vertikv.proof.tidy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Java sources or pages of the project as text. */
final class Sources {
  private static final List<String> MODULES = List.of("clients/java", "sql-frontend", "resp-frontend/lua", "raft",
      "store", "placement", "txn-layer/region", "txn-layer/coordinator", "resp-frontend/data", "resp-frontend/protocol",
      "resp-frontend/search", "tikv-frontend/coprocessor", "tikv-frontend/protocol", "server/transfer", "server/node",
      "clients/embedded",
      "tools", "testing/simulator", "testing/trials", "testing/system-tests", "testing/ci");
  private static final Pattern COMMENT = Pattern.compile("^\\s*(/?\\*|//).*");
  private static final Pattern NO_WORD = Pattern.compile("\\W+");
  private static final Pattern IMPORT = Pattern.compile("^import (?:static )?[\\w.]+\\.(\\w+);");
  private static final Pattern METHOD = Pattern
      .compile("^  (?! )(?!return|throw|new |else)[\\w<>\\[\\],.?@ ]+\\([^;=]*\\)[^;=]*\\{$");

  /** Comments and character literals are matched too, so that a quote inside them does not start a string. */
  private static final Pattern LITERAL_OR_COMMENT = Pattern
      .compile("(?s)//[^\\n]*|/\\*.*?\\*/|'\\\\?.'|\"{3}.*?\"{3}|\"(?:[^\"\\\\]++|\\\\.)*+\"");

  private final Map<Path, List<String>> files;

  private Sources(Map<Path, List<String>> files) { this.files = files; }

  private static Path root() {
    Path root = Path.of("").toAbsolutePath();
    while (!Files.exists(root.resolve("raft"))) root = root.getParent();
    return root;
  }

  /** The Markdown files of the root, of docs and of the modules, and the files of deploy. */
  static Sources ofTheManual() throws IOException {
    Path root = root();
    Map<Path, List<String>> files = new TreeMap<>();
    try (Stream<Path> top = Files.walk(root, 3); Stream<Path> docs = Files.walk(root.resolve("docs"))) {
      for (Path file : Stream.concat(top, docs).filter(Files::isRegularFile).map(root::relativize).toList()) {
        if (file.toString().endsWith(".md") && !file.startsWith("target") || file.startsWith("deploy"))
          files.put(file, Files.readAllLines(root.resolve(file)));
      }
    }
    return new Sources(files);
  }

  static Sources ofTheProject() throws IOException {
    Path root = root();
    Map<Path, List<String>> files = new TreeMap<>();
    for (String module : MODULES) {
      try (Stream<Path> all = Files.walk(root.resolve(module).resolve("src"))) {
        for (Path file : all.filter(f -> f.toString().endsWith(".java")).toList()) {
          files.put(root.relativize(file), Files.readAllLines(file));
        }
      }
    }
    return new Sources(files);
  }

  static Sources ofThePoms() throws IOException {
    Map<Path, List<String>> files = new TreeMap<>();
    for (String module : MODULES) {
      Path pom = Path.of(module, "pom.xml");
      files.put(pom, Files.readAllLines(root().resolve(pom)));
    }
    return new Sources(files);
  }

  private Sources keep(Predicate<String> path) {
    Map<Path, List<String>> kept = new TreeMap<>(files);
    kept.keySet().removeIf(file -> !path.test("/" + file));
    if (kept.isEmpty()) throw new IllegalArgumentException("no file is selected, so the rule would check nothing");
    return new Sources(kept);
  }

  Sources all() { return this; }

  void forEach(BiConsumer<Path, List<String>> fileAndLines) { files.forEach(fileAndLines); }

  Sources main() { return keep(path -> path.contains("/src/main/")); }

  Sources main(String module) { return keep(path -> path.startsWith("/" + module + "/src/main/")); }

  Sources test() { return keep(path -> path.contains("/src/test/")); }

  Sources only(String part) { return keep(path -> path.contains(part)); }

  Sources except(String... parts) { return keep(path -> Arrays.stream(parts).noneMatch(path::contains)); }

  /** Lines that match as a whole. */
  List<String> lines(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return found(line -> pattern.matcher(line).matches());
  }

  /** Lines in which the pattern occurs, comments left out. */
  List<String> code(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return found(line -> pattern.matcher(line).find() && !COMMENT.matcher(line).matches());
  }

  /** The files' lines that have one of these texts, and the others left empty: a slow pattern then reads few lines. */
  Sources having(String... texts) {
    Map<Path, List<String>> kept = new TreeMap<>(files);
    kept.replaceAll((_, lines) -> lines.stream().map(line -> hasAny(line, texts) ? line : "").toList());
    return new Sources(kept);
  }

  private static boolean hasAny(String line, String[] texts) {
    for (String text : texts) if (line.contains(text)) return true;
    return false;
  }

  /** String literals and text blocks in which the pattern occurs. */
  List<String> literals(String regex) {
    Pattern pattern = Pattern.compile(regex);
    List<String> found = new ArrayList<>();
    files.forEach((file, lines) -> LITERAL_OR_COMMENT.matcher(String.join("\n", lines)).results()
        .map(MatchResult::group).filter(token -> token.startsWith("\"") && pattern.matcher(token).find())
        .forEach(literal -> found.add(file + ": " + literal)));
    return found;
  }

  /** The same files with only their code: see {@link Layout#codeOf}. */
  Sources withoutTextsAndComments() {
    Map<Path, List<String>> code = new TreeMap<>(files);
    code.replaceAll((_, lines) -> Layout.codeOf(lines));
    return new Sources(code);
  }

  private List<String> found(Predicate<String> wanted) { return where((lines, i) -> wanted.test(lines.get(i))); }

  /** The test gets the lines of a file and the index of one. */
  List<String> where(BiPredicate<List<String>, Integer> wanted) {
    List<String> found = new ArrayList<>();
    files.forEach((file, lines) -> IntStream.range(0, lines.size()).filter(i -> wanted.test(lines, i))
        .forEach(i -> found.add(file + ":" + (i + 1) + ": " + lines.get(i).strip())));
    return found;
  }

  List<String> packagesWithout(String sign) {
    TreeSet<String> missing = new TreeSet<>();
    for (Path file : files.keySet()) {
      if (!files.containsKey(file.resolveSibling(sign))) missing.add(file.getParent().toString());
    }
    return List.copyOf(missing);
  }

  /** The names that several files have. */
  List<String> sharedNames() {
    Map<Path, Integer> counts = new TreeMap<>();
    for (Path file : files.keySet()) counts.merge(file.getFileName(), 1, Integer::sum);
    return counts.entrySet().stream().filter(each -> each.getValue() > 1).map(Object::toString).toList();
  }

  List<String> unusedImports() {
    List<String> unused = new ArrayList<>();
    files.forEach((file, lines) -> {
      Set<String> words = lines.stream().filter(line -> !line.startsWith("import ")).flatMap(NO_WORD::splitAsStream)
          .collect(Collectors.toSet());
      for (String line : lines) {
        Matcher imported = IMPORT.matcher(line);
        if (imported.matches() && !words.contains(imported.group(1))) unused.add(file + ": " + line);
      }
    });
    return unused;
  }

  /** The lines of each method of a top-level class, by its file and first line. */
  Map<String, Integer> methodLengths() {
    Map<String, Integer> lengths = new TreeMap<>();
    files.forEach((file, lines) -> {
      for (int i = 0; i < lines.size(); i++) {
        int length = methodLength(lines, i);
        if (length > 0) lengths.put(file + ":" + (i + 1), length);
      }
    });
    return lengths;
  }

  private static int methodLength(List<String> lines, int at) {
    if (!METHOD.matcher(lines.get(at)).matches()) return 0;
    for (int end = at + 1; end < lines.size(); end++) {
      if (lines.get(end).equals("  }")) return end - at + 1;
      // It was an enum constant with arguments and a body.
      if (lines.get(end).matches("  }[,;]")) return 0;
    }
    return 0;
  }
}
