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
  private static final int LARGE_HASHES = 60;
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

  @Test
  void aSmallPageAmongVeryLargeHashesIsReturned() throws IOException {
    try (Dialogue client = Dialogue.with(node.port())) {
      assertEquals("OK", client.ask("AUTH " + node.login().user() + " " + node.login().password()));
      assertEquals("OK", client.ask("FT.CREATE wide PREFIX 1 wide: SCHEMA n NUMERIC "
          + "v VECTOR FLAT 6 TYPE UINT8 DIM 1 DISTANCE_METRIC L2"));
      String large = "y".repeat(1 << 20);
      for (int n = 0; n < LARGE_HASHES; n++) {
        client.wire().write(List.of("HSET", "wide:" + n, "n", Integer.toString(n), "v", Character.toString('!' + n),
            "body", n < 50 ? large : "small"));
        client.wire().flush();
        assertEquals("3", client.read());
      }
      for (String query : List.of("FT.AGGREGATE,wide,*,LOAD,*,SORTBY,1,@n",
          "FT.AGGREGATE,wide,*=>[KNN 60 @v $b],PARAMS,2,b,!,DIALECT,2,LOAD,*",
          "FT.HYBRID,wide,SEARCH,none,VSIM,@v,!,KNN,2,K,60,COMBINE,RRF,2,WINDOW,60,LOAD,*")) {
        client.wire().write(List.of((query + ",LIMIT,50,10").split(",")));
        client.wire().flush();
        String reply = client.read();
        assertEquals(10, Pattern.compile("body small").matcher(reply).results().count(), reply);
      }
    }
  }
}
