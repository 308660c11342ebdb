package io.vertikv.proof.clients;

import static io.vertikv.proof.clients.Dialogue.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.run.Shape;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Queries by label for a series that is large for its node's work memory. */
@Tag("slow")
class LargeLabelledSeriesTest {
  /** About 1.5 MB. A sixth of the work memory is copied at once. */
  private static final int SAMPLES = 180_000;
  private static final int SAMPLES_PER_WRITE = 4000;

  @Test
  void theSeriesIsFoundAfterARenameInStagesAndOnlyAReplyOfAllSamplesIsRefused() throws IOException {
    try (RunningNode node = RunningNode.start(Shape.BARE, Map.of("memory.work", "8MiB"));
        Dialogue client = new Dialogue(node.connect())) {
      client.ask("TS.CREATE s0 LABELS a b");
      for (int from = 0; from < SAMPLES; from += SAMPLES_PER_WRITE)
        client.ask(IntStream.range(from, from + SAMPLES_PER_WRITE)
            .mapToObj(time -> " s0 " + time + " " + Math.sin(time))
            .collect(Collectors.joining("", "TS.MADD", "")));

      for (int i = 1; i <= 3; i++) {
        assertEquals("OK", client.ask("RENAME s" + (i - 1) + " s" + i));
        assertEquals("s" + i, client.ask("TS.QUERYINDEX a=b"));
      }

      assertHas("-ERR the query needs more than half of memory.work", client.ask("TS.MRANGE - + FILTER a=b"));
      assertEquals("s3  0 " + SAMPLES, client.ask("TS.MRANGE - + AGGREGATION count 1000000 FILTER a=b"));
    }
  }
}
