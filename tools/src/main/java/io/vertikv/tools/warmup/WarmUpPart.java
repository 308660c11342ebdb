package io.vertikv.tools.warmup;

import java.io.IOException;
import java.io.PrintWriter;

/** A part of the training that may fail, because a cache without that part is still worth having. */
@FunctionalInterface
public interface WarmUpPart {
  /** Begins a line of output that names a failed part. The build shows these lines. */
  String FAILED = "INCOMPLETE training of the start-up cache: ";

  void run() throws IOException;

  /** Runs the part, and prints its failure instead of throwing it. */
  static void attempt(String name, PrintWriter out, WarmUpPart part) {
    try {
      part.run();
    } catch (IOException failed) {
      out.println(FAILED + name + " has failed: " + failed.getMessage());
      out.flush();
    }
  }
}
