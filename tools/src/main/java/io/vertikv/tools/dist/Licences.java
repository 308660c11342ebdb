package io.vertikv.tools.dist;

import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Gathers the full texts of the libraries' licences and notices. Most jars contain them. For the others, and for what is compiled
 * into a jar, the project keeps the texts in a folder that is named after the library's group or artifact.
 */
final class Licences {
  /** A line of license-maven-plugin: the licences in brackets, the name, then {@code (group:artifact:version - URL)}. */
  private static final Pattern LIBRARY = Pattern.compile("\\s*(\\(.*)\\(([^\\s:(]+):([^\\s:]+):(\\S+) - .*\\)");
  private static final Pattern APACHE = Pattern.compile("\\([^)]*Apache[^)]*2[^)]*\\)");
  private static final Pattern LICENCE = Pattern.compile("(?i)licen[cs]e|copying");
  private static final Pattern NOTICE = Pattern.compile("(?i)notice");

  private Licences() {}

  /**
   * @param list   the list of libraries
   * @param kept   the texts that the project keeps; it has the Apache License, which covers many libraries
   * @param target is created
   * @throws IOException names the libraries whose licence would be missing
   */
  static void gather(Path list, Path jars, Path kept, Path target) throws IOException {
    Folders.copy(kept, target);
    List<String> missing = new ArrayList<>();
    for (String line : Files.readAllLines(list)) {
      if (!line.strip().startsWith("(")) continue;
      Matcher library = LIBRARY.matcher(line);
      if (!library.matches()) throw new IOException(list + " has a line of an unknown form: " + line);
      String artifact = library.group(3);
      boolean covered = APACHE.matcher(library.group(1)).find() || Files.isDirectory(kept.resolve(library.group(2)))
          || Files.isDirectory(kept.resolve(artifact));
      for (Path jar : jarsOf(artifact + "-" + library.group(4), jars))
        covered |= extract(jar, target.resolve(artifact));
      if (!covered) missing.add(artifact);
    }
    if (!missing.isEmpty())
      throw new IOException("no licence text for " + String.join(", ", missing) + ": add it to " + kept + "/ARTIFACT");
  }

  /** A library has several if they differ by classifier. */
  private static List<Path> jarsOf(String artifactAndVersion, Path jars) throws IOException {
    try (Stream<Path> all = Files.list(jars)) {
      return all.filter(jar -> jar.getFileName().toString().startsWith(artifactAndVersion)).toList();
    }
  }

  /** Returns true if the jar has a licence. */
  private static boolean extract(Path jar, Path folder) throws IOException {
    boolean found = false;
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String name = entry.getName().replaceFirst("^META-INF/", "").replace('/', '-');
        boolean licence = LICENCE.matcher(name).find();
        if (entry.isDirectory() || name.endsWith(".class") || !licence && !NOTICE.matcher(name).find()) continue;
        try (InputStream text = zip.getInputStream(entry)) {
          Files.copy(text, Files.createDirectories(folder).resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        found |= licence;
      }
    }
    return found;
  }
}
