package io.vertikv.proof.benchmark;

import io.vertikv.proof.volume.FolderUse;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;

/** The bytes of a sample: all tables of a new node that has got one series and has stopped, replaced rows included. */
final class SeriesOnDisk {
  private static final int SAMPLES = 1_000_000;
  private static final double BYTES_MAX = 4;

  private SeriesOnDisk() {}

  /** True if each kind of series stays within the limit. */
  static boolean measure(Contenders servers, PrintWriter out) throws IOException, InterruptedException {
    boolean met = true;
    for (RegularSeries series : RegularSeries.values()) {
      Path data = servers.newFolder();
      series.load(servers.node(Competitor.thisBuild(), data, "always"), "series", SAMPLES);
      servers.stopLastNode();
      double bytes = (double) FolderUse.of(data).engineBytes() / SAMPLES;
      // Less than a bit: the samples are not in the tables.
      boolean within = bytes <= BYTES_MAX && bytes >= 1.0 / Byte.SIZE;
      out.printf(Locale.ROOT, "bytes on disk for a sample of %s, every 10 s: %.2f, with the limit 4: %s%n",
          series.title(), bytes, within ? "met" : "MISSED");
      met &= within;
    }
    return met;
  }
}
