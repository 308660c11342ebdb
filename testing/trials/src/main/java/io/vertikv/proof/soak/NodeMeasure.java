package io.vertikv.proof.soak;

import io.vertikv.proof.run.LeakRule;

/** What a node may leak. Each measure has the least slack of its {@link LeakRule}: what pools, caches and compactions add by themselves. */
enum NodeMeasure {
  /** After a full collection. */
  HEAP("heap, KiB", 1_024),
  /** The anonymous memory beyond the heap. */
  NATIVE("native, KiB", 4_096),
  MAPPINGS("mappings", 10),
  THREADS("threads", 2),
  OPEN_FILES("open files", 3),
  /** The only measure that a restart does not reset. */
  DISK("disk, KiB", 2_048);

  private final String title;
  private final long slack;

  NodeMeasure(String title, long slack) {
    this.title = title;
    this.slack = slack;
  }

  String title() { return title; }

  long slack() { return slack; }
}
