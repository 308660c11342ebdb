package io.vertikv.proof.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What people copy from pages, and what they run: neither is compiled. */
class PagesAndScriptsTest {
  private static final Pattern DEPENDENCY = Pattern
      .compile("<artifactId>([^<]+)</artifactId><version>([^<]+)</version>");
  private static final Map<String, String> PROPERTIES = Map.of("vertx-hazelcast", "vertx.version", "hazelcast",
      "hazelcast.version", "slf4j-simple", "slf4j.version", "client", "revision");
  /** A reader that leaves before the end of what is written. */
  private static final Pattern LEAVES_EARLY = Pattern.compile("\\|\\s*(grep -\\w*[qm]|head\\b|sed \\S*\\s*'?\\d*q)");

  @Test
  void projectsAreToldTheVersionsThatAreTested() throws IOException {
    String build = Files.readString(Path.of("../../pom.xml"));
    Matcher told = DEPENDENCY.matcher(Files.readString(Path.of("../../docs/use/java-client.md")));
    int found = 0;
    for (; told.find(); found++) {
      String property = PROPERTIES.get(told.group(1));
      String wanted = "<" + property + ">" + told.group(2) + "</" + property + ">";
      assertTrue(build.contains(wanted), "another version than in pom.xml: " + told.group());
    }
    assertEquals(4, found);
  }

  /** Under {@code pipefail} its writer, who is then killed, makes a failure of what has succeeded: now and then. */
  @Test
  void noScriptTakesAKilledWriterForAFailure() throws IOException {
    List<String> wrong = new ArrayList<>();
    try (Stream<Path> scripts = Files.list(Path.of("../../bin"))) {
      for (Path script : scripts.toList()) {
        String text = Files.readString(script);
        Matcher early = LEAVES_EARLY.matcher(text);
        while (text.contains("pipefail") && early.find()) wrong.add(script.getFileName() + ": " + early.group());
      }
    }
    assertEquals(List.of(), wrong);
  }
}
