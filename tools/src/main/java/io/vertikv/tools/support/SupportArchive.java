package io.vertikv.tools.support;

import io.vertikv.store.bytes.Printable;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The ZIP file, which only its owner can read. It gets its name when it is whole. Any thread; blocks. */
final class SupportArchive implements AutoCloseable {
  private static final String FOLDER = "vertikv-support/";

  private final Path target;
  private final Path draft;
  private final ZipOutputStream zip;
  private final SortedSet<String> missing = new TreeSet<>();

  SupportArchive(Path target) throws IOException {
    this.target = target;
    draft = Files.createTempFile(target.toAbsolutePath().getParent(), "vertikv-support", ".part");
    draft.toFile().deleteOnExit();
    zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(draft)));
  }

  synchronized void add(String name, InputStream content) throws IOException {
    zip.putNextEntry(new ZipEntry(FOLDER + name));
    content.transferTo(zip);
  }

  void add(String name, String text) throws IOException {
    add(name, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  synchronized void miss(String what, String why) { missing.add(Printable.line("missing: " + what + ": " + why)); }

  /** A line for each part that the archive lacks. */
  synchronized List<String> missing() {
    return List.copyOf(missing);
  }

  synchronized void finish(String heading) throws IOException {
    add("summary.txt",
        heading + "\n" + (missing.isEmpty() ? "Nothing is missing." : String.join("\n", missing)) + "\n");
    zip.close();
    Files.move(draft, target);
  }

  @Override
  public void close() throws IOException {
    try (zip) {
      Files.deleteIfExists(draft);
    }
  }
}
