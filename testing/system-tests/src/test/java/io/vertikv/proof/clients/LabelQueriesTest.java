package io.vertikv.proof.clients;

import static io.vertikv.proof.clients.Dialogue.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.clients.OnNodeAndCluster.Address;
import io.vertikv.resp.script.SessionScript;
import io.vertikv.resp.script.TcpTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Queries of time series by label, together with the node's other features. */
@OnNodeAndCluster
class LabelQueriesTest {
  private static final Path SCRIPT = Path.of("src/test/resources/io/vertikv/proof/clients/label-queries.txt");

  private final Address node;
  @AutoClose
  private Dialogue client;

  LabelQueriesTest(Address node) { this.node = node; }

  @BeforeEach
  void connect() throws IOException { client = loggedIn(node.login().user(), node.login().password()); }

  private Dialogue loggedIn(String user, String password) throws IOException {
    Dialogue dialogue = Dialogue.with(node.port());
    assertEquals("OK", dialogue.ask("AUTH " + user + " " + password));
    return dialogue;
  }

  private void send(String command) throws IOException { client.wire().write(List.of(command.split(" "))); }

  /** {@code -Dredis.modules=HOST:PORT} plays the script against a Redis with the module instead, and empties it. */
  @Test
  void theRepliesAreThoseOfRedis() throws IOException {
    String redis = System.getProperty("redis.modules", "");
    int colon = redis.indexOf(':');
    try (TcpTarget server = redis.isEmpty()
        ? RunningNode.target(node.login(), node.port())
        : new TcpTarget(redis.substring(0, colon), Integer.parseInt(redis.substring(colon + 1)))) {
      assertEquals(List.of(), new SessionScript(SCRIPT).runInRealTime(server));
    }
  }

  @Test
  void aPipelinedQuerySeesEachWriteBeforeIt() throws IOException {
    for (int i = 1; i <= 30; i++) {
      send("TS.ADD s" + i + " 1 1 LABELS kind piped");
      send("TS.MRANGE - + FILTER kind=piped GROUPBY kind REDUCE sum");
    }
    client.wire().flush();

    for (int i = 1; i <= 30; i++) assertEquals("1, kind=piped  1 " + i, client.read() + ", " + client.read());
  }

  @Test
  void latestReadsTheSourcesOfManyCompactions() throws IOException {
    for (int i = 0; i < 60; i++) {
      send("TS.CREATE raw" + i);
      send("TS.CREATE sum" + i + " LABELS kind sum");
      send("TS.CREATERULE raw" + i + " sum" + i + " AGGREGATION sum 10");
      send("TS.ADD raw" + i + " 12 2");
    }
    client.wire().flush();
    for (int i = 0; i < 60; i++)
      assertEquals("OK OK OK 12", String.join(" ", client.read(), client.read(), client.read(), client.read()));

    assertEquals("kind=sum  10 120", client.ask("TS.MRANGE - + LATEST FILTER kind=sum GROUPBY kind REDUCE sum"));
  }

  @Test
  void eachDatabaseHasItsOwnSeriesAndNoIndexIsListed() throws IOException {
    client.ask("TS.CREATE first LABELS a b");
    client.ask("TS.CREATE second LABELS a b");
    client.ask("MOVE second 1");
    assertEquals("first", client.ask("TS.QUERYINDEX a=b"));

    client.ask("SWAPDB 0 1");

    assertEquals("second", client.ask("TS.QUERYINDEX a=b"));
    client.ask("FT.CREATE i SCHEMA t TAG");
    assertEquals("i", client.ask("FT._LIST"));
    client.ask("FT.DROPINDEX i");
    assertEquals("second", client.ask("TS.QUERYINDEX a=b"));
    assertEquals("1", client.ask("DBSIZE"));
    assertHas("ts.mget", client.ask("COMMAND LIST FILTERBY MODULE timeseries"));
  }

  @Test
  void aSeriesIsFoundUntilItExpires() throws IOException {
    client.ask("TS.CREATE kept LABELS a b");
    client.ask("TS.CREATE brief LABELS a b");
    client.ask("PEXPIRE brief 30");

    while (client.ask("EXISTS brief").equals("1")) assertHas("kept", client.ask("TS.QUERYINDEX a=b"));

    assertEquals("kept", client.ask("TS.QUERYINDEX a=b"));
  }

  @Test
  void longLabelsAndManyLabelsAreFound() throws IOException {
    String text = "x".repeat(40_000);
    client.ask("TS.CREATE long LABELS name " + text + "1");
    client.ask("TS.CREATE other LABELS name " + text + "2");
    client.ask("TS.CREATE many LABELS"
        + IntStream.range(0, 300).mapToObj(label -> " l" + label + " v").collect(Collectors.joining()));

    assertEquals("long", client.ask("TS.QUERYINDEX name=" + text + "1"));
    assertEquals("many", client.ask("TS.QUERYINDEX l299=v name="));
    assertHas("-ERR TSDB: a filter is limited to", client.ask("TS.QUERYINDEX a=(" + "v,".repeat(20_000) + "v)"));
    assertHas("-ERR TSDB: a query by label is limited to", client.ask("TS.QUERYINDEX a=" + text.repeat(30)));
  }

  @Test
  void inABlockAQueryFollowsTheWritesAndElsewhereItIsRefused() throws IOException {
    client.ask("MULTI");
    client.ask("TS.ADD s 1 2 LABELS a b");
    client.ask("TS.MGET FILTER a=b");
    assertEquals("1 s  1 2", client.ask("EXEC"));

    client.ask("MULTI");
    client.ask("TS.QUERYINDEX a=b");
    assertHas("-ERR a write must not follow", client.ask("DEL s"));
    assertHas("-EXECABORT", client.ask("EXEC"));
    assertHas("not allowed from script", client.ask("EVAL return(redis.call('TS.QUERYINDEX','a=b')) 0"));
    client.ask("BEGIN");
    assertHas("-ERR", client.ask("TS.QUERYINDEX a=b"));
    client.ask("ROLLBACK");
  }

  @Test
  void aUserMustBeAllowedToReadEachMatchingSeriesButNotToListIt() throws IOException {
    client.ask("TS.ADD own:1 1 2 LABELS a b owner me");
    client.ask("TS.ADD secret 1 3 LABELS a b");
    client.ask("ACL SETUSER viewer reset on >pw +@read %R~own:*");
    try (Dialogue viewer = loggedIn("viewer", "pw")) {
      assertEquals("own:1  1 2", viewer.ask("TS.MGET FILTER owner=me"));
      assertEquals("own:1 secret", viewer.ask("TS.QUERYINDEX a=b"));
      for (String command : List.of("TS.MGET FILTER a=b", "TS.MREVRANGE - + FILTER a=b",
          "TS.MRANGE - + FILTER a=b GROUPBY owner REDUCE sum"))
        assertEquals("-NOPERM TSDB: current user doesn't have read permission to one or more keys that match the"
            + " specified filter", viewer.ask(command));
    } finally {
      client.ask("ACL DELUSER viewer");
    }
  }
}
