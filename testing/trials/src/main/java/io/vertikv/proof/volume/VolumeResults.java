package io.vertikv.proof.volume;

import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The figures of one program. They are entered one by one, so that a trial that fails can still show what it has measured. */
final class VolumeResults {
  private final String program;
  private final NavigableMap<Long, Map<VolumeFigure, Double>> loads = new TreeMap<>();
  private final Map<VolumeFigure, Double> probes = new EnumMap<>(VolumeFigure.class);
  private final Map<VolumeFigure, Long> probedBytes = new EnumMap<>(VolumeFigure.class);

  VolumeResults(String program) { this.program = program; }

  String program() { return program; }

  /** The figures of each step of the load, by the size at its end. */
  NavigableMap<Long, Map<VolumeFigure, Double>> loads() {
    return loads;
  }

  /** NaN: it was not measured. */
  double load(long sizeBytes, VolumeFigure figure) {
    return loads.getOrDefault(sizeBytes, Map.of()).getOrDefault(figure, Double.NaN);
  }

  /** @param value infinite if what was waited for has not happened */
  void putProbe(long sizeBytes, VolumeFigure figure, double value) {
    probes.put(figure, value);
    probedBytes.put(figure, sizeBytes);
  }

  /** NaN: it was not measured. */
  double probe(VolumeFigure figure) { return probes.getOrDefault(figure, Double.NaN); }

  /** The size of the data when this figure was measured; 0: it was not. */
  long probedBytes(VolumeFigure figure) {
    return probedBytes.getOrDefault(figure, 0L);
  }
}
