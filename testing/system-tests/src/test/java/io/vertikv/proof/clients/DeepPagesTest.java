package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.clients.OnNodeAndCluster.Address;
import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A page behind more bytes of hits than a node may send, or hold. */
@Tag("slow")
@OnNodeAndCluster
class DeepPagesTest {
  private static final int HASHES = 10_000;
  private static final int PIPELINE = 200;
  private static final String BODY = "x".repeat(6000);

  private final Address node;

  DeepPagesTest(Address node) { this.node = node; }

  @Test
  void theLastTenOfManyLargeHashesAreReturned() throws IOException {
    try (Dialogue client = Dialogue.with(node.port())) {
      assertEquals("OK", client.ask("AUTH " + node.login().user() + " " + node.login().password()));
      assertEquals("OK", client.ask("FT.CREATE deep PREFIX 1 deep: SCHEMA n NUMERIC SORTABLE"));
      for (int from = 0; from < HASHES; from += PIPELINE) {
        for (int n = from; n < from + PIPELINE; n++)
          client.wire().write(List.of("HSET", "deep:" + n, "n", Integer.toString(n), "body", BODY));
        client.wire().flush();
        for (int i = 0; i < PIPELINE; i++) assertEquals("2", client.read());
      }
      for (String query : List.of("FT.SEARCH deep * SORTBY n", "FT.AGGREGATE deep * LOAD * SORTBY 1 @n")) {
        String reply = client.ask(query + " LIMIT 9990 10").replace(BODY, "whole");
        assertEquals(IntStream.range(9990, HASHES).mapToObj(n -> "n " + n).toList(),
            Pattern.compile("n \\d+").matcher(reply).results().map(MatchResult::group).toList(), reply);
        assertEquals(10, Pattern.compile("body whole").matcher(reply).results().count(), reply);
      }
    }
  }
}
