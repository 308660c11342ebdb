package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The parts of FT.AGGREGATE, FT.CURSOR and FT.HYBRID that need a session. */
@ExtendWith(NodeExtension.class)
class SearchCursorsTest {
  private static final String CREATE = "FT.CREATE i PREFIX 1 d: SCHEMA n NUMERIC "
      + "v VECTOR FLAT 6 TYPE INT8 DIM 1 DISTANCE_METRIC L2";
  private static final String PAGED = "FT.AGGREGATE i * LOAD 1 n WITHCURSOR COUNT 2";
  private static final String HELD = "FT.AGGREGATE i * SORTBY 1 @n MAX 5 WITHCURSOR COUNT 2";
  private static final int KEYS = 20;

  private RunningNode node;
  @AutoClose
  private Dialogue client;

  @BeforeEach
  void fill(RunningNode running) throws IOException {
    node = running;
    client = new Dialogue(node.connect());
    client.ask(CREATE);
    for (int i = 0; i < KEYS; i++) client.ask("HSET d:" + i + " n " + i + " v " + (char) ('a' + i));
  }

  private static String idIn(String page) { return page.substring(page.lastIndexOf(' ') + 1); }

  @Test
  void aSortedCursorKeepsTheResultOfItsQuery() throws IOException {
    String first = client.ask(HELD);
    String id = idIn(first);
    client.ask("DEL d:2");

    assertEquals("20 n 0 n 1 " + id, first);
    assertEquals("20 n 2 " + id, client.ask("FT.CURSOR READ i " + id + " COUNT 1"));
    assertEquals("20 n 3 n 4 0", client.ask("FT.CURSOR READ i " + id + " COUNT 9"));
    assertEquals("-Cursor not found, id: " + id, client.ask("FT.CURSOR READ i " + id));
  }

  @Test
  void anUnsortedCursorGivesEachKeyOnceWhileOthersComeAndGo() throws IOException {
    client.ask("FT.ALIASADD a i");
    List<Integer> numbers = new ArrayList<>();
    String page = client.ask(PAGED.replace(" i ", " a "));
    client.ask("FT.ALIASDEL a");
    for (int round = 0;; round++) {
      Pattern.compile("n (\\d+)").matcher(page).results()
          .forEach(match -> numbers.add(Integer.valueOf(match.group(1))));
      if (idIn(page).equals("0")) break;
      client.ask("DEL d:new" + round);
      client.ask("HSET d:new" + (round + 1) + " n 100");
      page = client.ask("FT.CURSOR READ a " + idIn(page));
    }
    assertEquals(IntStream.range(0, KEYS).boxed().toList(), numbers.stream().filter(n -> n < KEYS).sorted().toList());
  }

  @Test
  void aCursorEndsWithADeleteOrItsIndex() throws IOException {
    for (String query : List.of(PAGED, HELD)) {
      String deleted = idIn(client.ask(query));
      assertEquals("OK", client.ask("FT.CURSOR DEL i " + deleted));
      assertEquals("-Cursor does not exist", client.ask("FT.CURSOR DEL i " + deleted));

      String id = idIn(client.ask(query));
      client.ask("FT.DROPINDEX i");
      client.ask(CREATE);
      assertEquals("-The index was dropped while the cursor was idle", client.ask("FT.CURSOR READ i " + id));
      assertEquals("-Cursor does not exist", client.ask("FT.CURSOR DEL i " + id));
    }
    assertEquals("-Bad cursor ID", client.ask("FT.CURSOR READ i x"));
  }

  @Test
  void eachReadNeedsTheOwnerAndThePermission() throws IOException {
    client.ask("ACL SETUSER exporter reset on >pw +@all ~d:*");
    try (Dialogue user = Dialogue.with(node.port())) {
      user.ask("AUTH exporter pw");
      for (String query : List.of(PAGED, HELD)) {
        String id = idIn(user.ask(query));
        Dialogue.assertHas("-Cursor not found", client.ask("FT.CURSOR READ i " + id));
        client.ask("ACL SETUSER exporter resetkeys");
        Dialogue.assertHas("-NOPERM", user.ask("FT.CURSOR READ i " + id));
        client.ask("ACL SETUSER exporter ~d:*");
        assertEquals(id, idIn(user.ask("FT.CURSOR READ i " + id)));
        user.ask("FT.CURSOR DEL i " + id);
      }
    } finally {
      client.ask("ACL DELUSER exporter");
    }
  }

  @Test
  void aHybridReplyEndsWithItsTime() throws IOException {
    String reply = client.ask("FT.HYBRID i SEARCH none VSIM @v c KNN 2 K 1 LOAD 1 @n");
    assertTrue(reply.matches("total_results 1 results n 2 warnings  execution_time [0-9.]+"), reply);
  }
}
