package io.vertikv.search.graph;

import io.vertikv.search.index.DamagedIndex;
import io.vertikv.search.index.SearchMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A folder for each graph, named by a hash of its key. No class of Lucene is loaded while there is none. */
public final class GraphFolders implements GraphStorage {
  private static final Logger LOG = LoggerFactory.getLogger(GraphFolders.class);

  private final Path root;
  private final SearchMemory memory;

  public GraphFolders(Path root, SearchMemory memory) {
    this.root = root;
    this.memory = memory;
  }

  @Override
  public List<byte[]> headers() {
    List<byte[]> headers = new ArrayList<>();
    for (Path folder : entries(root)) {
      try {
        byte[] header = LuceneGraph.headerIn(folder);
        if (!folder.equals(folderOf(header))) throw new DamagedIndex("it has the graph of another key", null);
        headers.add(header);
      } catch (DamagedIndex damaged) {
        LOG.warn("{} is deleted: {}", folder, damaged.getMessage());
        delete(folder);
      }
    }
    return headers;
  }

  @Override
  public StoredGraph open(byte[] header) {
    return LuceneGraph.open(folderOf(header), header, memory);
  }

  @Override
  public void discard(byte[] header) {
    delete(folderOf(header));
  }

  private Path folderOf(byte[] header) {
    try {
      return root.resolve(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(header)));
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("every Java has SHA-256", missing);
    }
  }

  private static List<Path> entries(Path folder) {
    if (!Files.isDirectory(folder)) return List.of();
    try (Stream<Path> all = Files.list(folder)) {
      return all.sorted().toList();
    } catch (IOException e) {
      throw new DamagedIndex(folder + " cannot be listed: " + e, e);
    }
  }

  private static void delete(Path path) {
    if (!Files.isSymbolicLink(path)) entries(path).forEach(GraphFolders::delete);
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw new DamagedIndex(path + " cannot be deleted: " + e, e);
    }
  }
}
