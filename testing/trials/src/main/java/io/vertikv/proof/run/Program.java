package io.vertikv.proof.run;

import io.vertikv.store.engine.rocks.RocksNatives;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What runs in a process of its own, with the Java of this one.
 *
 * @param flags for Java
 */
public record Program(String classPath, String mainClass, List<String> flags) {
  private static final String NATIVE_FOLDER = "vertikv.native.dir";
  private static final String LIBRARY_PATH = "java.library.path";
  private static final List<String> START_UP_CACHES = List.of("-XX:AOTCache", "-XX:SharedArchiveFile");

  public Program { flags = List.copyOf(flags); }

  /** This program, with the flags that this process has. */
  public static Program own(Class<?> mainClass) {
    // Jars come first, because a ClassArchive is valid only for class paths that begin with its own.
    String classPath = Stream.of(System.getProperty("java.class.path").split(":"))
        .sorted(Comparator.comparing(entry -> !entry.endsWith(".jar"))).collect(Collectors.joining(":"));
    List<String> flags = ownFlags();
    if (System.getProperty(NATIVE_FOLDER) == null) flags.add("-D" + NATIVE_FOLDER + "=" + unpackedLibrary());
    return new Program(classPath, mainClass.getName(), flags);
  }

  /** Otherwise each node unpacks RocksDB's library into the temporary folder, and a killed one leaves those 17 MB there. */
  private static Path unpackedLibrary() {
    try {
      return RocksNatives.extract(CacheFolder.of("native")).getParent();
    } catch (IOException failed) {
      throw new UncheckedIOException("RocksDB's library cannot be unpacked", failed);
    }
  }

  Program withoutFolders() {
    return new Program(classPath.substring(0, classPath.lastIndexOf(".jar") + ".jar".length()), mainClass, flags);
  }

  /** Java refuses a second one. */
  public boolean hasStartUpCache() {
    return flags.stream().anyMatch(Program::namesStartUpCache);
  }

  private static boolean namesStartUpCache(String flag) { return START_UP_CACHES.stream().anyMatch(flag::startsWith); }

  /** Another build, as it lies in an unpacked distribution; with the same flags, but for what is valid for one build only. */
  public static Program of(Path distribution) {
    Path lib = distribution.resolve("lib");
    try (Stream<Path> files = Files.list(lib)) {
      List<String> jars = files.map(Path::toString).filter(name -> name.endsWith(".jar")).sorted().toList();
      List<String> flags = new ArrayList<>(ownFlags());
      flags.removeIf(Program::namesStartUpCache);
      // RocksDB would load this build's library, which may be of another version than the other build's jar.
      flags.removeIf(flag -> flag.startsWith("-D" + LIBRARY_PATH + "="));
      if (Files.isDirectory(lib.resolve("native"))) {
        for (String path : List.of(NATIVE_FOLDER, LIBRARY_PATH))
          flags.add("-D" + path + "=" + lib.resolve("native"));
      }
      return new Program(String.join(":", jars), "io.vertikv.tools.Main", flags);
    } catch (IOException failed) {
      throw new UncheckedIOException(distribution + " is no distribution of VertiKV", failed);
    }
  }

  /** And those of the system property {@code vertikv.node.flags}, which are for the nodes alone. */
  private static List<String> ownFlags() {
    List<String> flags = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
    String more = System.getProperty("vertikv.node.flags");
    if (more != null) flags.addAll(List.of(more.split(" (?=-)")));
    return flags;
  }

  /** @param javaFlags after its own */
  public List<String> command(List<String> javaFlags, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags);
    command.addAll(javaFlags);
    command.addAll(List.of("-cp", classPath, mainClass));
    command.addAll(arguments);
    return command;
  }
}
