package io.vertikv.proof.tidy;

import io.vertikv.store.version.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The version of the sources. Tests run before the jars are made, from which a node reads it. */
final class ProjectVersion {
  private static final Pattern REVISION = Pattern.compile("<revision>(.+)</revision>");

  private ProjectVersion() {}

  static String number() throws IOException {
    return REVISION.matcher(Files.readString(Path.of("../../pom.xml"))).results().findFirst().orElseThrow().group(1);
  }

  /** Empty: the version is not released yet. */
  static Optional<Release> release() throws IOException {
    String number = number();
    return Release.ALL.stream().filter(release -> release.number().equals(number)).findFirst();
  }
}
