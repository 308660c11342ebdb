package io.vertikv.proof.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual's list of error codes and the sources name the same ones. */
class ErrorCodesTest {
  private static final String CODE = "\"-?([A-Z]{3,}) ";
  /** Commands, their syntax and help texts begin with capitals too, so the place of a literal decides. SeriesArgs adds the code itself. */
  private static final String AS_ARGUMENT = "(?:Error|Refusal|(?<!log\\.|LOG\\.|SeriesArgs\\s{0,9}\\.)error|refuse)\\(\\s*";
  private static final String AS_CONSTANT_SENTENCE = "static final String \\w+ =\\s*(?=\"(?:\\w+ ){4})";
  private static final Pattern IN_ANY_CLASS = Pattern
      .compile("(?:" + AS_ARGUMENT + "|" + AS_CONSTANT_SENTENCE + ")" + CODE);
  private static final Pattern IN_A_CLASS_OF_ERRORS = Pattern.compile(CODE);
  private static final Pattern IN_A_CELL = Pattern.compile("`([A-Z]+)`");

  @Test
  void thePageHasARowForEachCodeAndNoOther() throws IOException {
    Set<String> inSources = new TreeSet<>();
    Sources sources = Sources.ofTheProject();
    for (String module : List.of("resp-frontend/data", "resp-frontend/protocol", "server/transfer", "server/node")) {
      sources.main(module).forEach((file, lines) -> {
        boolean hasOnlyErrors = file.endsWith("ErrorKind.java") || file.endsWith("Errors.java");
        inSources.addAll(codes(hasOnlyErrors ? IN_A_CLASS_OF_ERRORS : IN_ANY_CLASS, String.join("\n", lines)));
      });
    }
    Set<String> onPage = new TreeSet<>();
    for (String line : Files.readAllLines(Path.of("../../docs/reference/errors.md")))
      if (line.startsWith("| `")) onPage.addAll(codes(IN_A_CELL, line.substring(0, line.indexOf(" |"))));
    assertEquals(List.of(), without(inSources, onPage), "add these to docs/reference/errors.md");
    assertEquals(List.of(), without(onPage, inSources), "no source has these");
  }

  private static List<String> codes(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  private static List<String> without(Set<String> codes, Set<String> others) {
    return codes.stream().filter(code -> !others.contains(code)).toList();
  }
}
