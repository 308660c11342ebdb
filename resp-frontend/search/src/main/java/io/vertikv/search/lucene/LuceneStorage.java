package io.vertikv.search.lucene;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.search.index.IndexStorage;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** A folder for each index, named by its id. It uses no class of Lucene and starts no thread until an index is opened. */
public final class LuceneStorage implements IndexStorage, AutoCloseable {
  private static final String LINKS = "links";

  private final Path folder;
  private final MappingBudget mappings;
  private final FileLinks links;
  private final WriterBuffers buffers;
  private final MergeThreads merges;

  /** Blocks. @param folder need not exist */
  public LuceneStorage(Path folder, SearchMemory memory) {
    this(folder, memory, MappingBudget.ofSystem());
  }

  LuceneStorage(Path folder, SearchMemory memory, MappingBudget mappings) {
    this.folder = folder;
    this.mappings = mappings;
    // A crash leaves links behind.
    delete(folder.resolve(LINKS));
    links = new FileLinks(folder.resolve(LINKS));
    buffers = new WriterBuffers(memory);
    merges = new MergeThreads(memory);
  }

  @Override
  public SearchIndex open(IndexSpec definition) {
    return LuceneIndex.open(definition, folderOf(definition.id()), mappings, links, buffers, merges);
  }

  private Path folderOf(long id) { return folder.resolve(HexFormat.of().toHexDigits(id)); }

  @Override
  public void discard(long id) { delete(folderOf(id)); }

  private static void delete(Path own) {
    if (!Files.exists(own)) return;
    try (Stream<Path> files = Files.walk(own)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(file);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public List<Long> ids() {
    if (!Files.exists(folder)) return List.of();
    try (Stream<Path> folders = Files.list(folder)) {
      return folders.map(each -> each.getFileName().toString()).filter(name -> name.matches("[0-9a-f]{16}"))
          .map(HexFormat::fromHexDigitsToLong).sorted().toList();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** After the indexes are closed. */
  @Override
  public void close() { merges.close(); }
}
