package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.search.cluster.IndexQueries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Indexes together with the node's other features, in the production shape. The query language has tests of its own. */
@ExtendWith(NodeExtension.class)
class SearchOnANodeTest {
  private static final String CREATE = "FT.CREATE i PREFIX 1 d: SCHEMA t TAG n NUMERIC SORTABLE";

  private RunningNode node;
  @AutoClose
  private Dialogue client;

  @BeforeEach
  void connect(RunningNode running) throws IOException {
    node = running;
    client = new Dialogue(node.connect());
  }

  @Test
  void aQuerySeesOlderKeysAndEachWriteBeforeIt() throws IOException {
    write(300);
    assertEquals("OK", client.ask(CREATE));
    assertEquals(300, count("*"));

    for (int i = 0; i < 100; i++) {
      client.wire().write(List.of("HSET", "d:" + i, "t", "new"));
      client.wire().write(List.of("FT.SEARCH", "i", "@t:{new}", "LIMIT", "0", "0"));
    }
    client.wire().flush();
    for (int i = 0; i < 100; i++) assertEquals("0, " + (i + 1), client.read() + ", " + client.read());
    client.ask("SET d:0 text");
    client.ask("RENAME d:1 other");
    client.ask("COPY d:2 d:copy");
    assertEquals(99, count("@t:{new}"));
    Dialogue.assertHas("num_docs 299 ", client.ask("FT.INFO i"));
  }

  /** The second column is what Python's lower() makes of the first, and the third what its casefold() makes. */
  @ParameterizedTest
  @CsvSource({"İzmir, i\u0307zmir, i\u0307zmir", "Weiß, weiß, weiss", "GROẞ, groß, gross", "ﬁLE, ﬁle, file",
      "Dıyar, dıyar, dıyar", "Οδός, οδός, οδόσ", "ᏣᎳᎩ, ꮳꮃꭹ, ᏣᎳᎩ"})
  void wordsAndTagsAreFoundInLowerCaseAndGroupedWithFoldedCase(String text, String lower, String folded)
      throws IOException {
    client.ask("FT.CREATE i SCHEMA w TEXT SORTABLE t TAG SORTABLE");
    client.ask(utf8("HSET k w " + text + " t " + text));

    assertEquals(1, count(utf8("@w:" + lower)));
    assertEquals(1, count(utf8("@t:{" + lower + "}")));
    assertEquals(utf8("1 w " + folded + " t " + folded), client.ask("FT.AGGREGATE i * GROUPBY 2 @w @t"));
  }

  /** The client sends a byte for each character. */
  private static String utf8(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** Reading the keys takes many milliseconds, and handing the query to a worker far less than one. */
  @Test
  void aQueryCountsWithItsWholeTimeAndItsError() throws IOException {
    String slow = "FT.AGGREGATE i * LOAD * APPLY upper(@t) AS u GROUPBY 1 @u";
    client.ask(CREATE);
    write(5_000);
    client.ask(slow);
    client.ask("CONFIG SET slowlog-log-slower-than 1000");
    client.ask("CONFIG RESETSTAT");
    client.ask("SLOWLOG RESET");
    assertEquals("1 u OLD", client.ask(slow));
    client.ask("FT.SEARCH missing *");

    String log = client.ask("SLOWLOG GET");
    client.ask("CONFIG SET slowlog-log-slower-than 10000");
    Dialogue.assertHas(slow, log);
    String statistics = client.ask("INFO commandstats errorstats");
    assertTrue(Pattern.compile("ft.search:calls=1,.*,failed_calls=1").matcher(statistics).find(), statistics);
    Dialogue.assertHas("errorstat_Unknown:count=1", statistics);
  }

  @Test
  void theModuleListsItsCommands() throws IOException {
    String names = client.ask("COMMAND LIST FILTERBY MODULE search");
    Dialogue.assertHas("ft.search", names);
    Dialogue.assertHas("ft.sugadd", names);
  }

  @Test
  void expiredKeysAndFieldsAreNotFound() throws IOException {
    client.ask(CREATE);
    write(3);
    assertEquals(3, count("@t:{old}"));
    client.ask("PEXPIRE d:0 30");
    client.ask("HPEXPIRE d:1 30 FIELDS 1 t");
    while (!client.ask("HEXISTS d:1 t").equals("0")) assertTrue(count("@t:{old}") >= 1);

    assertEquals("1 d:2", client.ask("FT.SEARCH i @t:{old} NOCONTENT"));
    assertEquals(2, count("*"));
  }

  @Test
  void theCatalogIsNoKeyAndGoesWithItsDatabase() throws IOException {
    client.ask(CREATE);
    assertEquals("0, , nil", client.ask("DBSIZE") + ", " + client.ask("KEYS *") + ", " + client.ask("RANDOMKEY"));
    write(5);

    client.ask("SWAPDB 0 1");
    assertEquals("-Unknown Index name", client.ask("FT.SEARCH i *"));
    client.ask("SELECT 1");
    assertEquals(5, count("*"));
    client.ask("SWAPDB 0 1");
    client.ask("FLUSHDB");
    client.ask("SELECT 0");
    assertEquals("-Index already exists", client.ask(CREATE));
    client.ask("FLUSHDB");
    assertEquals("", client.ask("FT._LIST"));
    assertEquals("-Unknown Index name", client.ask("FT.INFO i"));
  }

  @Test
  void anAliasFollowsItsIndexThroughAnAlterAndEndsWithIt() throws IOException {
    client.ask(CREATE);
    client.ask("HSET d:1 t old extra yes");
    assertEquals("OK", client.ask("FT.ALIASADD a i"));
    assertEquals("-Alias already exists", client.ask("FT.ALIASADD a i"));
    assertEquals("OK", client.ask("FT.ALTER i SCHEMA ADD extra TAG"));
    assertEquals("1 d:1", client.ask("FT.SEARCH a @extra:{yes} NOCONTENT"));

    assertEquals("OK", client.ask("FT.DROPINDEX a"));
    assertEquals("-Alias does not exist", client.ask("FT.ALIASDEL a"));
    assertEquals("1", client.ask("EXISTS d:1"));
  }

  @Test
  void ddDeletesTheDocumentsAndNoOtherKey() throws IOException {
    client.ask(CREATE);
    write(700);
    client.ask("SET d:string x");
    client.ask("HSET other t old");

    assertEquals("-Unknown argument", client.ask("FT.DROPINDEX i KEEPDOCS"));
    assertEquals("OK", client.ask("FT.DROPINDEX i DD"));
    assertEquals("2", client.ask("DBSIZE"));
    assertEquals("", client.ask("FT._LIST"));
  }

  @Test
  void subscribersHearOfEachDocumentThatIsDeletedWithItsIndex() throws IOException {
    client.ask("SELECT 2");
    client.ask(CREATE);
    write(300);
    client.ask("CONFIG SET notify-keyspace-events Eg");
    try (Dialogue subscriber = new Dialogue(node.connect())) {
      subscriber.ask("SUBSCRIBE __keyevent@2__:del");
      assertEquals("OK", client.ask("FT.DROPINDEX i DD"));
      client.ask("PUBLISH __keyevent@2__:del end");

      List<String> heard = new ArrayList<>();
      for (String message = subscriber.read(); !message.endsWith(" end"); message = subscriber.read())
        heard.add(message.substring(message.lastIndexOf(' ') + 1));
      assertEquals(IntStream.range(0, 300).mapToObj(i -> "d:" + i).sorted().toList(), heard.stream().sorted().toList());
    } finally {
      client.wire().write(List.of("CONFIG", "SET", "notify-keyspace-events", ""));
      client.wire().flush();
      client.read();
    }
  }

  @Test
  void inABlockAQueryFollowsTheWritesAndElsewhereItIsRefused() throws IOException {
    client.ask(CREATE);
    client.ask("MULTI");
    client.ask("HSET d:1 t old");
    client.ask("FT.SEARCH i * NOCONTENT");
    assertEquals("1 1 d:1", client.ask("EXEC"));

    client.ask("MULTI");
    client.ask("FT.SEARCH i * NOCONTENT");
    Dialogue.assertHas("-ERR a write must not follow", client.ask("DEL d:1"));
    Dialogue.assertHas("-EXECABORT", client.ask("EXEC"));
    Dialogue.assertHas("not allowed from script", client.ask("EVAL return(redis.call('FT.SEARCH','i','*')) 0"));
    client.ask("BEGIN");
    Dialogue.assertHas("-ERR", client.ask("FT.SEARCH i *"));
    client.ask("ROLLBACK");
  }

  @Test
  void definitionsArePartOfTheirScriptOrTransaction() throws IOException {
    client.ask(CREATE);
    client.ask("EVAL redis.call('FT.ALIASADD','a','i');redis.call('FLUSHDB') 0");
    client.ask("MULTI");
    client.ask(CREATE);
    client.ask("EVAL redis.call('FLUSHDB') 0");
    client.ask("FT._LIST");
    assertEquals("OK nil", client.ask("EXEC").strip());
    client.ask("BEGIN");
    assertEquals("OK", client.ask(CREATE));
    client.ask("ROLLBACK");
    assertEquals("OK", client.ask(CREATE));
    write(1);
    for (String drop : List.of("'FT.DROPINDEX','i','DD'", "'FT.DROP','i'"))
      Dialogue.assertHas("but not its documents", client.ask("EVAL return(redis.call(" + drop + ")) 0"));
    assertEquals("OK", client.ask("EVAL return(redis.call('FT.DROP','i','KEEPDOCS')) 0"));
    assertEquals(", 1", client.ask("FT._LIST") + ", " + client.ask("DBSIZE"));
  }

  @Test
  void aUserNeedsPermissionForAllPrefixes() throws IOException {
    client.ask(CREATE);
    client.ask("FT.CREATE all SCHEMA t TAG");
    write(2);
    client.ask("ACL SETUSER searcher reset on >pw +@all %R~d:* ~d:1 ~e*x");
    try (Dialogue user = Dialogue.with(node.port())) {
      user.ask("AUTH searcher pw");
      assertEquals("2", user.ask("FT.SEARCH i * LIMIT 0 0"));
      assertEquals("i", user.ask("FT._LIST"));
      for (String command : List.of("FT.SEARCH all *", "FT.INFO all", "FT.DROPINDEX all", "FT.DROPINDEX i DD",
          "FT.ALIASADD a all", "FT.CREATE e PREFIX 1 ex SCHEMA t TAG", "FT._DROPINDEXIFX i"))
        Dialogue.assertHas("-NOPERM", user.ask(command));
      Dialogue.assertHas("-NOPERM", user.ask("EVAL return(redis.call('FT.DROPINDEX','all')) 0"));
      for (String command : List.of("MULTI", "FT.ALIASADD a i", "FT.DROPINDEX all", "FT._LIST", "FT.ALIASADD b all"))
        user.ask(command);
      String refused = "-" + IndexQueries.NOT_PERMITTED.text();
      assertEquals("OK " + refused + " i " + refused, user.ask("EXEC"));
      for (String begin : List.of("BEGIN", "BEGIN PESSIMISTIC")) {
        assertEquals("OK", user.ask(begin));
        assertEquals(refused, user.ask("FT.DROPINDEX all"));
        user.ask("ROLLBACK");
        assertEquals("OK", user.ask(begin));
        assertEquals("OK", user.ask("FT.ALIASUPDATE b i"));
        assertEquals("OK", user.ask("COMMIT"));
      }
    } finally {
      client.ask("ACL DELUSER searcher");
    }
  }

  @Test
  void oneSelectorMustAllowTheCommandAndThePrefixes() throws IOException {
    client.ask(CREATE);
    write(2);
    client.ask("ACL SETUSER divided reset on >pw +@search ~e:* (+hset ~*) (+ft.dropindex ~d:*)");
    try (Dialogue user = Dialogue.with(node.port())) {
      user.ask("AUTH divided pw");
      for (String command : List.of("FT.SEARCH i *", "FT.AGGREGATE i *", "FT.DROP i", "FT.CREATE all SCHEMA t TAG"))
        Dialogue.assertHas("-NOPERM", user.ask(command));
      assertEquals("", user.ask("FT._LIST"));
      assertEquals("OK", user.ask("FT.DROPINDEX i DD"));
      assertEquals("0", client.ask("DBSIZE"));
    } finally {
      client.ask("ACL DELUSER divided");
    }
  }

  private void write(int count) throws IOException {
    for (int i = 0; i < count; i++) client.wire().write(List.of("HSET", "d:" + i, "t", "old", "n", "" + i));
    client.wire().flush();
    for (int i = 0; i < count; i++) assertEquals("2", client.read());
  }

  private long count(String query) throws IOException {
    return Long.parseLong(client.ask("FT.SEARCH i " + query + " LIMIT 0 0"));
  }
}
