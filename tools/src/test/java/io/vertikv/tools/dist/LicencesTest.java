package io.vertikv.tools.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LicencesTest {
  private static final Path KEPT = Path.of("src/main/licences");

  @TempDir
  private Path temp;
  private final List<String> list = new ArrayList<>(List.of("", "Lists of third-party dependencies."));

  @Test
  void textsComeFromTheJarsAndFromTheProject() throws IOException {
    library("(MIT)", "org.example", "own", "META-INF/LICENSE.txt", "META-INF/NOTICE", "org/example/License.class");
    library("(EPL-2.0) (The Apache Software License, Version 2.0)", "org.example", "plain");
    library("(EPL-2.0)", "ch.qos.logback", "logback-core");
    Path texts = gather();
    try (Stream<Path> own = Files.list(texts.resolve("own"))) {
      assertEquals(List.of("LICENSE.txt", "NOTICE"), own.map(file -> file.getFileName().toString()).sorted().toList());
    }
    assertTrue(Files.readString(texts.resolve("Apache-2.0.txt")).contains("END OF TERMS AND CONDITIONS"));
    assertTrue(Files.readString(texts.resolve("ch.qos.logback/EPL-2.0.md")).contains("Eclipse Public License - v 2.0"));
  }

  @Test
  void aLibraryWithoutItsLicenceFailsTheBuildByName() throws IOException {
    library("(MIT)", "org.example", "bare");
    library("(BSD-3-Clause)", "org.example", "noticed", "META-INF/NOTICE");
    String refusal = assertThrows(IOException.class, this::gather).getMessage();
    assertTrue(refusal.startsWith("no licence text for bare, noticed:"), refusal);
  }

  private Path gather() throws IOException {
    Licences.gather(Files.write(temp.resolve("list"), list), temp, KEPT, temp.resolve("texts"));
    return temp.resolve("texts");
  }

  private void library(String licences, String group, String artifact, String... entries) throws IOException {
    list.add("     %s A library (%s:%s:1.0 - https://example.org)".formatted(licences, group, artifact));
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(temp.resolve(artifact + "-1.0.jar")))) {
      for (String entry : entries) jar.putNextEntry(new ZipEntry(entry));
    }
  }
}
