package io.vertikv.store.engine.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertikv.store.ChildProcess;
import io.vertikv.store.os.SystemError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Java sets the C library's locale at its start, so the checks run in a child process. */
@Tag("slow")
class ForeignLocaleTest {
  @TempDir
  Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
  void blobFilesAreCollectedAndErrorsAreRecognizedInGerman(String charset) throws IOException, InterruptedException {
    assumeTrue(Files.exists(Path.of("/usr/share/i18n/locales/de_DE")), "the package 'locales' is not installed");
    String locale = "de_DE." + charset;
    run("C", new ProcessBuilder("localedef", "-i", "de_DE", "-f", charset, folder.resolve(locale).toString()));
    assertEquals(",", run(locale, new ProcessBuilder("locale", "decimal_point")).strip());

    run(locale, ChildProcess.java(folder, List.of(), Child.class, folder.resolve("database").toString()));
  }

  private String run(String locale, ProcessBuilder builder) throws IOException, InterruptedException {
    builder.environment().put("LOCPATH", folder.toString());
    builder.environment().put("LC_ALL", locale);
    builder.environment().remove("LANGUAGE");
    return ChildProcess.run(builder, folder);
  }

  static final class Child {
    private Child() {}

    public static void main(String[] arguments) throws IOException {
      String full = assertThrows(IOException.class, () -> Files.write(Path.of("/dev/full"), new byte[1])).getMessage();
      assertTrue(SystemError.NO_SPACE.isIn(full), full);
      String ofNetty = new String(full.getBytes(Charset.forName(System.getProperty("native.encoding"))),
          StandardCharsets.UTF_8);
      assertTrue(SystemError.NO_SPACE.isIn(ofNetty), ofNetty);
      assertFalse(SystemError.ADDRESS_IN_USE.isIn(full), full);
      InetAddress here = InetAddress.getLoopbackAddress();
      try (ServerSocket first = new ServerSocket(0, 1, here)) {
        String taken = assertThrows(IOException.class, () -> new ServerSocket(first.getLocalPort(), 1, here).close())
            .getMessage();
        assertTrue(SystemError.ADDRESS_IN_USE.isIn(taken), taken);
      }
      BlobFilesTest.overwriteAndAwaitCollection(Files.createDirectories(Path.of(arguments[0])));
    }
  }
}
