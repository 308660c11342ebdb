package io.vertikv.proof.volume;

import java.util.Locale;

/** The parts of the trial, in their order. Every run has the load, because the other parts need its data. */
enum VolumePart {
  LOAD, RESTART, SCAN, COLD_GET, SLOW_DISK, REOPEN, READ_BACK, FLUSH;

  /** The name on the command line. */
  String word() { return name().toLowerCase(Locale.ROOT).replace('_', '-'); }
}
