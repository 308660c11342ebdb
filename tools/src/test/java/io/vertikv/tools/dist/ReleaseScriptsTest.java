package io.vertikv.tools.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.tools.folder.Folders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs tools/release/commit and the checks of bin/release in a small repository, with a Maven and a Helm that do nothing. */
class ReleaseScriptsTest {
  @TempDir
  private Path folder;

  @BeforeEach
  void commitAProject() throws Exception {
    output("mkdir -p bin tools/release programs deploy/helm/vertikv");
    for (String file : List.of("bin/release", "tools/release/commit", "tools/release/shaded-libraries",
        ".gitattributes"))
      Folders.copy(Path.of("..", file), folder.resolve(file));
    output("""
        echo '    <revision>2.1.0</revision>' >pom.xml
        echo '## 2.1.0 (cluster version 40)' >CHANGELOG.md
        printf '%s: 2.1.0\\n' version appVersion >deploy/helm/vertikv/Chart.yaml
        echo '#!/bin/sh' | tee programs/mvn programs/helm
        chmod +x programs/*
        git init -q
        git config user.name test
        git config user.email test@example.com
        git add .
        git commit -qm first
        """);
  }

  @Test
  void aLibraryInsideAnotherIsAComponentOfTheBillOfMaterials() throws Exception {
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(folder.resolve("outer-1.0.jar")))) {
      for (String library : List.of("org.outer/outer 1.0", "org.inner/inner 2.5")) {
        jar.putNextEntry(new ZipEntry("META-INF/maven/" + library.split(" ", -1)[0] + "/pom.properties"));
        jar.write(("#made by Maven\r\nversion=" + library.split(" ", -1)[1] + "\r\n").getBytes(StandardCharsets.UTF_8));
      }
    }
    assertEquals("""
        {"type": "library", "group": "org.inner", "name": "inner", "version": "2.5", \
        "purl": "pkg:maven/org.inner/inner@2.5", "description": "inside outer-1.0.jar"},""",
        output("tools/release/shaded-libraries ./outer-1.0.jar"));
  }

  @Test
  void theCommitIsNamedAlsoWithATagAndInAnExport() throws Exception {
    String commit = output("git rev-parse HEAD");
    assertEquals(commit, output("git tag -am release v2.1.0; tools/release/commit"));
    assertEquals(commit + "-dirty", output("echo >>pom.xml; tools/release/commit"));
    assertEquals(commit, output("git archive --prefix=export/ HEAD | tar -xf -; export/tools/release/commit"));
  }

  @Test
  void aCopyInsideAnotherRepositoryHasNoCommitUnlessOneIsGiven() throws Exception {
    assertEquals("unknown", output("mkdir copy; cp -R tools copy; copy/tools/release/commit"));
    assertEquals("abc", output("copy/tools/release/commit abc"));
  }

  @Test
  void aReleaseWhosePartsDisagreeOrAreMissingIsRefused() throws Exception {
    refused("bin/release v2.0.0", "the tag must be v2.1.0");
    refused("git tag v2.1.0; bin/release v2.1.0", "made no archive");
    refused("git commit --allow-empty -qm next; bin/release v2.1.0", "does not have the tag");
    refused("echo '## 2.1.0 (unreleased)' >CHANGELOG.md; bin/release", "commit them first:\n M CHANGELOG.md");
    refused("git commit -qam next; git tag -f v2.1.0; bin/release v2.1.0", "marks 2.1.0 as unreleased");
    refused("bin/release", "do not publish them.\nrelease: the build made no archive");
    for (String heading : List.of("2.0.0 (cluster version 40)", "2.0.0 (unreleased)", "Unreleased", "2.1.0")) {
      refused("echo '## " + heading + "' >CHANGELOG.md; git commit -qam next; git tag -f v2.1.0; bin/release v2.1.0",
          "does not begin with 2.1.0");
      refused("bin/release", "does not begin with 2.1.0");
    }
    refused("echo '    <revision>3</revision>' >pom.xml; git commit -qam next; bin/release", "Chart.yaml is not 3");
  }

  private void refused(String script, String reason) throws Exception {
    BuildProcess.Ended ended = run(script);
    assertEquals(1, ended.status(), ended.output());
    assertTrue(ended.output().contains(reason), ended.output());
    assertFalse(Files.exists(folder.resolve("target/release")));
  }

  private String output(String script) throws Exception {
    BuildProcess.Ended ended = run(script);
    assertEquals(0, ended.status(), ended.output());
    return ended.output().strip();
  }

  /** In an empty environment: under a git hook, GIT_DIR would name the project's own repository. */
  private BuildProcess.Ended run(String script) throws Exception {
    return BuildProcess.run(folder, Map.of(),
        List.of("env", "-i", "PATH=" + folder.resolve("programs") + ":" + System.getenv("PATH"), "sh", "-ec", script));
  }
}
