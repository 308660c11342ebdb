package io.vertikv.proof.volume;

import java.util.regex.Pattern;

/** The kinds of a node's threads, by the first 15 characters of their names, which are all that Linux keeps. */
enum ThreadKind {
  ROCKSDB("rocksdb:", VolumeFigure.CPU_ROCKSDB),
  LOOPS("vert\\.x-eventloo", VolumeFigure.CPU_LOOPS),
  APPLY("apply", VolumeFigure.CPU_APPLY),
  WORKERS("worker-|read|vert\\.x-worker", VolumeFigure.CPU_WORKERS),
  LOG("log-", VolumeFigure.CPU_LOG),
  /** The serial collector runs on the VM thread. */
  GC("GC Thread|G1 |VM Thread|Z[A-Z]|Shenandoah", VolumeFigure.CPU_GC),
  COMPILERS("C[12] Compiler", VolumeFigure.CPU_COMPILERS),
  OTHER("", VolumeFigure.CPU_OTHER);

  private final Pattern start;
  private final VolumeFigure figure;

  ThreadKind(String start, VolumeFigure figure) {
    this.start = Pattern.compile(start);
    this.figure = figure;
  }

  static ThreadKind of(String thread) {
    for (ThreadKind kind : values()) if (kind.start.matcher(thread).lookingAt()) return kind;
    return OTHER;
  }

  VolumeFigure figure() { return figure; }
}
