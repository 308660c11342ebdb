package io.vertikv.proof.search;

import io.vertikv.proof.run.RespWire;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Many small indexes whose keys and fields get new TTLs in each round. No count of the node's process may keep growing. */
final class ManyIndexes {
  private static final int ROUND_SECONDS = 20;
  private static final int DOCUMENTS = 6;
  private static final int TTL_SECONDS = 3600;

  private final LimitedNode node;
  private final int indexes;
  private final PrintWriter out;

  ManyIndexes(LimitedNode node, int indexes, PrintWriter out) {
    this.node = node;
    this.indexes = indexes;
    this.out = out;
  }

  /** Returns whether all counts are steady. */
  boolean run(Duration time) throws IOException, InterruptedException {
    out.println("without indexes: " + node.counts());
    forEachIndex("FT.CREATE many%1$d PREFIX 1 many%1$d: SCHEMA text TEXT tag TAG number NUMERIC");
    for (int document = 0; document < DOCUMENTS; document++) write(document, 0);
    List<ProcessCounts> samples = new ArrayList<>();
    long beganNanos = System.nanoTime();
    for (int round = 1; round <= time.toSeconds() / ROUND_SECONDS; round++) {
      changeDeadlines(round);
      checkDocuments();
      // The rounds have a fixed pace, because an index writes its files by the clock.
      TimeUnit.NANOSECONDS.sleep(beganNanos + TimeUnit.SECONDS.toNanos(ROUND_SECONDS) * round - System.nanoTime());
      samples.add(node.counts());
      out.println("after " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos) + " s: "
          + samples.getLast());
    }
    List<String> growing = ProcessCounts.growing(samples);
    out.println(indexes + " indexes: " + (growing.isEmpty() ? "no count keeps growing" : String.join("; ", growing)));
    return growing.isEmpty();
  }

  /** The last document is written again in each round, and its field expires before the next. */
  private void changeDeadlines(int round) throws InterruptedException {
    forEachIndex("EXPIRE many%d:0 " + (TTL_SECONDS + round));
    forEachIndex("HEXPIRE many%d:1 " + (TTL_SECONDS + round) + " FIELDS 1 tag");
    forEachIndex(round % 2 == 0 ? "PERSIST many%d:2" : "EXPIRE many%d:2 " + TTL_SECONDS);
    write(DOCUMENTS - 1, round);
    forEachIndex("HEXPIRE many%d:" + (DOCUMENTS - 1) + " " + ROUND_SECONDS / 2 + " FIELDS 1 tag");
  }

  private void write(int document, int number) throws InterruptedException {
    forEachIndex("HSET many%d:" + document + " text word" + document + " tag red number " + number);
  }

  /** @param command a format for the number of the index */
  private void forEachIndex(String command) throws InterruptedException {
    node.clients().send(0, indexes, index -> SearchWire.command(String.format(Locale.ROOT, command, index)));
  }

  private void checkDocuments() throws IOException, InterruptedException {
    try (RespWire wire = node.connect()) {
      for (int index = 0; index < indexes; index++) SearchWire.awaitDocuments(wire, "many" + index, DOCUMENTS);
    }
  }
}
