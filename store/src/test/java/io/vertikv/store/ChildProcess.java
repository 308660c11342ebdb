package io.vertikv.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the checks that depend on how a process was started. */
public final class ChildProcess {
  private static final int SECONDS_MAX = 120;

  private ChildProcess() {}

  /** A small JVM with the tests' class path, whose temporary files go to the folder. */
  public static ProcessBuilder java(Path folder, List<String> options, Class<?> main, String... arguments) {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED",
        "-Djava.io.tmpdir=" + folder, "-cp", System.getProperty("java.class.path")));
    command.addAll(options);
    command.add(main.getName());
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  /** Returns the output of the process, which must succeed. */
  public static String run(ProcessBuilder builder, Path folder) throws IOException, InterruptedException {
    Path log = folder.resolve("output");
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    boolean ended = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
    process.destroyForcibly().waitFor();
    String output = Files.readString(log, StandardCharsets.ISO_8859_1);
    assertTrue(ended, "it did not end: " + output);
    assertEquals(0, process.exitValue(), output);
    return output;
  }
}
