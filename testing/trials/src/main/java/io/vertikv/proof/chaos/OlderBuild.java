package io.vertikv.proof.chaos;

import io.vertikv.proof.chaos.cluster.ChaosFailed;
import io.vertikv.proof.run.CacheFolder;
import io.vertikv.proof.run.Executables;
import io.vertikv.store.version.Feature;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** The jars of an earlier commit, built from the git repository of the working folder. They stay in the cache for the next time. */
public final class OlderBuild {
  private static final int COMMIT_DIGITS = 12;
  /** Only the jars of a node: no tests, lints, list of licences, start-up cache or archive. */
  private static final List<String> MAVEN = List.of("mvn", "-B", "-q", "-pl", "tools", "-am", "-DskipTests",
      "-Dspotless.check.skip", "-Dlicense.skipAddThirdParty", "-Dexec.skip", "package");

  private OlderBuild() {}

  /** The folder that has the jars in {@code lib}. Blocks for a minute or two if they have to be built. */
  public static Path of(String commit, PrintWriter out) throws IOException, InterruptedException {
    String id = answer(List.of("git", "rev-parse", "--verify", "--short=" + COMMIT_DIGITS, commit + "^{commit}"));
    Path build = CacheFolder.of("builds").resolve(id);
    if (Files.isDirectory(build.resolve("lib"))) {
      out.printf("the build of %s in %s is used again%n", id, build);
      return build;
    }
    out.printf("%s is built in %s%n", id, build);
    Path source = Files.createTempDirectory(Files.createDirectories(build), "source");
    try {
      unpack(id, source);
      compile(source);
      Files.move(source.resolve("tools/target/jars"), build.resolve("lib"), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Folders.delete(source);
    }
    return build;
  }

  /**
   * The newest cluster version of the build, to which its new cluster rises after some seconds. The jars are asked, because a build
   * need not be a release. A build without the class {@link Feature} counts as the oldest.
   */
  public static int clusterVersion(Path build) throws IOException {
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(build.resolve("lib"), "*.jar")) {
      for (Path jar : files) jars.add(jar.toUri().toURL());
    }
    try (URLClassLoader classes = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      return classes.loadClass(Feature.class.getName()).getField("NEWEST").getInt(null);
    } catch (ClassNotFoundException absent) {
      return Feature.OLDEST;
    } catch (ReflectiveOperationException unreadable) {
      throw new ChaosFailed("the cluster version of " + build + " cannot be read", unreadable);
    }
  }

  private static void unpack(String id, Path source) throws IOException, InterruptedException {
    Path archive = source.resolve("source.tar");
    String root = answer(List.of("git", "rev-parse", "--show-toplevel"));
    answer(List.of("git", "-C", root, "archive", "--output=" + archive, id));
    answer(List.of("tar", "-xf", archive.toString(), "-C", source.toString()));
  }

  private static void compile(Path source) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(MAVEN);
    // Maven cannot resolve a dependency on test classes that it has not compiled.
    boolean sharesTests = false;
    for (String module : List.of("tools", "txn-layer", "txn-layer/coordinator")) {
      Path pom = source.resolve(module).resolve("pom.xml");
      sharesTests |= Files.exists(pom) && Files.readString(pom).contains("<type>test-jar");
    }
    if (!sharesTests) command.add("-Dmaven.test.skip");
    ProcessBuilder maven = new ProcessBuilder(command).directory(source.toFile()).redirectErrorStream(true);
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = maven.start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) throw new ChaosFailed(String.join(" ", command) + " failed:\n" + printed);
  }

  private static String answer(List<String> command) throws IOException, InterruptedException {
    return Executables.output(command, said -> new ChaosFailed(String.join(" ", command) + " failed: " + said));
  }
}
