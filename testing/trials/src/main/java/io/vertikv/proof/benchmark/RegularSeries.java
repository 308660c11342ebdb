package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Series with a sample every ten seconds, whose values are a random walk. */
enum RegularSeries {
  GAUGE("a gauge of whole numbers that changes by up to 3"),
  COUNTER("a counter that rises by up to 100"),
  DECIMALS("a gauge with one decimal place that changes by up to 0.3");

  static final long INTERVAL_MILLIS = 10_000;
  private static final long START_MILLIS = 1_700_000_000_000L;
  private static final int BATCH = 1_000;
  private static final int GAUGE_MAX = 1_000;

  private final String title;

  RegularSeries(String title) { this.title = title; }

  static long timestamp(long sample) { return START_MILLIS + sample * INTERVAL_MILLIS; }

  String title() { return title; }

  /** Creates the series, with the same samples at each call. */
  void load(Contender server, String key, int samples) throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom(1);
    long value = GAUGE_MAX / 2;
    try (RespWire wire = server.login().connect(server.port())) {
      SearchWire.askPatiently(wire, List.of("TS.CREATE", key));
      for (int first = 0; first < samples; first += BATCH) {
        List<String> command = new ArrayList<>(List.of("TS.MADD"));
        for (int sample = first; sample < Math.min(samples, first + BATCH); sample++) {
          value = this == COUNTER
              ? value + random.nextInt(101)
              : Math.clamp(value + random.nextInt(-3, 4), 0, GAUGE_MAX);
          command.addAll(List.of(key, "" + timestamp(sample), this == DECIMALS ? "" + value / 10.0 : "" + value));
        }
        SearchWire.askPatiently(wire, command);
      }
      long stored = WireReply.number(SearchWire.field(SearchWire.ask(wire, List.of("TS.INFO", key)), "totalSamples"));
      if (stored != samples) throw new TrialFailed(server.name() + " has " + stored + " of " + samples + " samples");
    }
  }
}
