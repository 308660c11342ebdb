package io.vertikv.server.insight;

import static io.vertikv.server.insight.Diagnosis.Severity.INFO;
import static io.vertikv.server.insight.Diagnosis.Severity.WARNING;

import java.util.ArrayList;
import java.util.List;

/** Finds where a store's engine does not cope with its load or its data. The Prometheus alerts have the same thresholds. */
final class EngineDiagnosis {
  private static final long GIB = 1L << 30;
  private static final double SLOWED_SHARE_MAX = 0.1;
  /** Half of the debt from which writers are slowed. */
  private static final long DEBT_BYTES_MAX = 32 * GIB;
  /** Compactions load the indexes of their new tables, so misses of indexes matter only beside many reads of data. */
  private static final long DATA_MISSES_MIN = 500;
  private static final long WAITING_READS_MAX = 10;
  /** A collection starts at a quarter, and its copies raise the share to two fifths at most. */
  private static final double GARBAGE_SHARE_MAX = 0.5;

  private final long store;
  private final List<Diagnosis.Symptom> found = new ArrayList<>();

  private EngineDiagnosis(long store) { this.store = store; }

  static List<Diagnosis.Symptom> of(long store, NodePulse node) {
    EngineDiagnosis diagnosis = new EngineDiagnosis(store);
    EngineReport.of(node).ifPresent(engine -> {
      if (node.number("stalled") == 0 && node.text("diskFull").isEmpty()) diagnosis.checkWrites(engine);
      diagnosis.checkReads(engine);
      diagnosis.checkGarbage(engine);
    });
    return diagnosis.found;
  }

  static boolean waitsForDisk(EngineReport engine) {
    return engine.slowedShare() > SLOWED_SHARE_MAX || engine.waitingReads() > WAITING_READS_MAX;
  }

  private void checkWrites(EngineReport engine) {
    if (engine.slowedShare() > SLOWED_SHARE_MAX)
      add("writers-slowed", WARNING,
          "Store " + store + " has paused its writers for " + Math.round(100 * engine.slowedShare())
              + " % of the last minute, so that flushes and compactions keep up.",
          "This is normal during a bulk load. Otherwise use a faster disk or more processors, add a node, "
              + "or raise `engine.write-rate` if you have set it.");
    else if (engine.debtBytes() > DEBT_BYTES_MAX)
      add("compaction-debt", INFO,
          "The compactions of store " + store + " are " + engine.debtBytes() / GIB + " GiB behind.",
          "Writers are slowed from 64 GiB on. If the debt keeps growing, use a faster disk or more processors, or add a node.");
  }

  private void checkReads(EngineReport engine) {
    if (engine.waitingReads() > WAITING_READS_MAX)
      add("reads-wait", WARNING,
          "On store " + store + ", " + engine.waitingReads() + " keys on average wait to be read from the disk.",
          "Add memory, a faster disk or a node. If the disk can serve more reads at once, raise `engine.read-depth`.");
    long dataMisses = engine.misses() - engine.indexMisses();
    if (dataMisses > DATA_MISSES_MIN && engine.indexMisses() > dataMisses)
      add("index-misses", INFO,
          "The cache of store " + store + " is too small for its indexes and filters: they are "
              + 100 * engine.indexMisses() / engine.misses() + " % of its " + engine.misses() + " misses a second.",
          "If reads are too slow, add memory or a node, or raise `memory.block-cache`.");
    if (engine.files() > engine.filesMax())
      add("few-open-files", WARNING,
          "Store " + store + " has " + engine.files() + " tables and blob files, but may keep only " + engine.filesMax()
              + " open, so reads must open files again.",
          "Raise the process's limit on open files (`LimitNOFILE`, `ulimit -n`), and restart the node.");
  }

  private void checkGarbage(EngineReport engine) {
    if (engine.garbageBytes() > GIB && engine.garbageBytes() > GARBAGE_SHARE_MAX * engine.blobBytes())
      add("blob-garbage", INFO,
          "The blob files of store " + store + " hold " + engine.garbageBytes() / GIB
              + " GiB of overwritten and deleted values.",
          "The node frees this space by copying the other values. If it does not shrink, make sure that a fifth of the disk is free.");
  }

  private void add(String id, Diagnosis.Severity severity, String text, String action) {
    found.add(new Diagnosis.Symptom(id, severity, text, action, List.of(store), "stores"));
  }
}
