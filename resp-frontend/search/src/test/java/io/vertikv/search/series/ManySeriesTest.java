package io.vertikv.search.series;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.series.Aggregator;
import io.vertikv.search.aggregate.DividedIndex;
import io.vertikv.search.command.SearchCommands;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Queries by label over more series and samples than fit into memory as objects. */
@Tag("slow")
class ManySeriesTest {
  /** The default of {@code memory.work} with 1.5 GB. */
  private static final long WORK_BYTES = 94 << 20;

  private static String ask(DividedIndex index, int stores, String command, int protocol) {
    Args args = DividedIndex.args(command);
    return DividedIndex.shown(index.run(SearchCommands.read(args), stores, args, protocol));
  }

  @Test
  void aNodeWithLittleMemoryAnswersForManySeries() {
    DividedIndex index = DividedIndex.ofLabels().withMemory(WORK_BYTES);
    for (int i = 0; i < 70_000; i++)
      index.write("TS.ADD sensor:temperature:" + i + " 10 2 LABELS kind heat zone z" + i % 4 + " host h" + i);
    String last = ask(index, 1, "TS.MGET WITHLABELS FILTER kind=heat", 2);
    assertEquals(70_000, Pattern.compile(" 10 2").matcher(last).results().count());
    assertTrue(last.startsWith("[sensor:temperature:0 kind heat zone z0 host h0 10 2 sensor:temperature:1 kind"));
    assertEquals("[zone=z0 10 35000 zone=z1 10 35000 zone=z2 10 35000 zone=z3 10 35000]",
        ask(index, 1, "TS.MRANGE - + FILTER kind=heat GROUPBY zone REDUCE sum", 2));
    String sources = ask(index, 1, "TS.MRANGE - + FILTER kind=heat GROUPBY kind REDUCE count", 3);
    assertEquals(70_000, Pattern.compile("sensor:").matcher(sources).results().count());
    assertTrue(sources.endsWith(" 10 70000}"));
  }

  /** The timestamps lie far apart, so that few samples fill a part. Every sum of these values is exact. */
  private static DividedIndex longSeries(int series, int samples) {
    DividedIndex index = DividedIndex.ofLabels();
    for (int i = 0; i < series; i++) {
      index.write("TS.CREATE s" + i + " LABELS kind long" + (i % 50 == 0 ? "" : " zone z" + i % 2));
      StringBuilder command = new StringBuilder("TS.MADD");
      for (long at = i % 3; at < samples - i % 5; at++)
        command.append(" s" + i + " " + (at << 50) + " " + (at == 3 || (at + i) % 97 == 0 ? "nan" : (at * i) % 41));
      index.write(command.toString());
    }
    return index;
  }

  @Test
  void whatStoresReduceThemselvesGivesTheSameGroups() {
    DividedIndex index = longSeries(600, 1000);
    for (String form : List.of("TS.MRANGE - +%ssum", "TS.MREVRANGE - + COUNT 4%savg", "TS.MRANGE - +%sstd.s",
        "TS.MREVRANGE - + COUNT 2 AGGREGATION max 2%srange", "TS.MRANGE - + COUNT 900%scountnan")) {
      String command = form.formatted(" FILTER kind=long GROUPBY zone REDUCE ");
      String sent = ask(index, 2, command, 2);
      int sentBytes = index.partBytes().getFirst();
      assertEquals(sent, ask(index, 1, command, 2), command);
      assertTrue(sentBytes < 4 << 20 && index.partBytes().getFirst() > 4 << 20, command + index.partBytes());
      assertTrue(index.partBytes().getFirst() < (4 << 20) + 100_000, command + index.partBytes());
    }
  }

  @Test
  void theLastSamplesOfAGroupDoNotNeedAllOfALongSeries() {
    DividedIndex index = DividedIndex.ofLabels().withMemory(24 << 20).write("TS.CREATE s LABELS kind long");
    for (int from = 0; from < 200_000; from += 1000)
      index.write("TS.MADD" + IntStream.range(from, from + 1000).mapToObj(at -> " s " + at + " 7")
          .collect(Collectors.joining()));
    assertEquals("[kind=long 199999 7 199998 7]",
        ask(index, 1, "TS.MREVRANGE - + COUNT 2 FILTER kind=long GROUPBY kind REDUCE max", 2));
  }

  @Test
  void aMeanOfPartsSurvivesASumThatOverflows() {
    GroupSample all = new GroupSample(Aggregator.AVG);
    for (int part = 0; part < 2; part++) {
      GroupSample some = new GroupSample(Aggregator.AVG);
      some.add(0, Double.MAX_VALUE);
      ByteWriter out = new ByteWriter();
      some.writeTo(out);
      all.addFrom(new ByteReader(out.finish()));
    }
    assertEquals(Double.MAX_VALUE, all.result());
  }
}
