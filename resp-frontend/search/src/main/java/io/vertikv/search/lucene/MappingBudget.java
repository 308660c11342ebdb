package io.vertikv.search.lucene;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The memory mappings that the files of all indexes may have. Java ends when its process has no mapping left. Any thread. */
final class MappingBudget {
  private static final Logger LOG = LoggerFactory.getLogger(MappingBudget.class);
  private static final Path SYSTEM_LIMIT = Path.of("/proc/sys/vm/max_map_count");
  private static final int LINUX_DEFAULT = 65_530;
  /** The last quarter of the budget is kept for files of at least this size, which gain the most from a mapping. */
  private static final long LARGE_FILE_BYTES = 1 << 20;

  private final int mappingsMax;
  /** A scope is alive until its file is unmapped. */
  private final List<MemorySegment.Scope> scopes = new ArrayList<>();
  private int aliveAtLastCount;
  private boolean hasWarned;

  MappingBudget(int mappingsMax) { this.mappingsMax = mappingsMax; }

  /** Half of the system's limit. The rest is for Java, its threads, native memory and the graphs of vector sets. */
  static MappingBudget ofSystem() {
    try {
      return new MappingBudget(Integer.parseInt(Files.readAllLines(SYSTEM_LIMIT).getFirst().strip()) / 2);
    } catch (IOException unknown) {
      LOG.debug("the limit on mappings is taken to be Linux's default", unknown);
      return new MappingBudget(LINUX_DEFAULT / 2);
    }
  }

  /** Whether a file of this size may be mapped now. Each thread may exceed the budget by one file. */
  synchronized boolean admits(long fileBytes) {
    int limit = fileBytes >= LARGE_FILE_BYTES ? mappingsMax : mappingsMax - mappingsMax / 4;
    if (scopes.size() >= Math.min(limit, 2 * aliveAtLastCount)) {
      scopes.removeIf(scope -> !scope.isAlive());
      aliveAtLastCount = scopes.size();
    }
    if (scopes.size() < limit) return true;
    if (!hasWarned) {
      LOG.warn("the indexes have {} mapped files, so further files are read without a mapping, which is slower; "
          + "raise vm.max_map_count and restart the node", scopes.size());
    }
    hasWarned = true;
    return false;
  }

  synchronized void add(MemorySegment.Scope mapping) { scopes.add(mapping); }
}
