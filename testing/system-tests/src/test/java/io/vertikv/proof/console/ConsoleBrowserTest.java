package io.vertikv.proof.console;

import static io.vertikv.proof.console.Browser.ENTER;
import static io.vertikv.proof.console.Browser.ESCAPE;
import static io.vertikv.proof.console.Browser.TAB;
import static io.vertikv.proof.console.Browser.UP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.Shape;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.XAddParams;

/** The console of a real node in Chromium, behind a proxy that serves it below a path. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleBrowserTest {
  private static final String PASSWORD = "se:cr\u00e9t";
  private static final String SCRIPT = "<script>window.hacked=1</script>";
  private static final String IMAGE = "<img src=/stray onerror=window.hacked=1>";

  @AutoClose
  private RunningNode node;
  @AutoClose
  private SubPathProxy proxy;
  @AutoClose
  private Jedis redis;
  private Browser browser;

  @BeforeAll
  void start(@TempDir Path profile) throws IOException {
    assumeTrue(Browser.installed().isPresent(), Browser.MISSING);
    node = RunningNode.start(Shape.BARE, Map.of("server.requirepass", PASSWORD));
    proxy = new SubPathProxy(node.adminPort());
    redis = new Jedis(node.host(), node.port(), 30_000);
    redis.auth(PASSWORD);
    browser = Browser.start(Browser.installed().orElseThrow(), profile);
  }

  /** Before its profile is deleted. */
  @AfterAll
  void stop() throws IOException {
    if (browser != null) browser.close();
  }

  @AfterEach
  void nothingHasRunOrLeftThePath() throws IOException {
    assertEquals(false, browser.run("return 'hacked' in window"));
    assertEquals(List.of(), browser.errors());
    assertEquals(List.of(), proxy.strays());
    redis.flushAll();
  }

  @Test
  void anOperatorClicksThroughAllPagesAndSeesMarkupAsText() throws Exception {
    redis.configSet("slowlog-log-slower-than", "0");
    redis.set(SCRIPT, IMAGE);
    redis.configSet("slowlog-log-slower-than", "10000");
    redis.clientSetname("<b>bold</b>");
    logIn("default", PASSWORD);
    browser.awaitElement(".chart canvas");
    show("Stores", "leads placement");
    browser.awaitText("may be open");
    show("Heat map", "Load over the key space");
    show("Slow commands", SCRIPT + " " + IMAGE);
    show("Clients", "<b>bold</b>");
    show("Backups", "No lease holds back history");

    browser.click("Keys");
    browser.click(SCRIPT);
    browser.awaitText(IMAGE);
    browser.click("Delete");
    browser.click("Cancel");
    assertTrue(redis.exists(SCRIPT));
    browser.click("Delete");
    browser.click("Delete");
    browser.awaitText("The key is deleted");
    assertFalse(redis.exists(SCRIPT));

    redis.eval("for i = 1, 200 do redis.call('SET', 'k' .. i, i) end");
    browser.click("Regions");
    browser.click((String) browser.await("return document.querySelector('[aria-label^=Split]')?.ariaLabel"));
    show("Split", "of 2");
    show("Placement", "succeeded");
    browser.click("Pause hot-regions");
    browser.click("Pause");
    browser.awaitElement("[aria-label='Resume hot-regions']");
  }

  @Test
  void everyTypeAndBinaryNamesAreShown() throws Exception {
    redis.set(new byte[]{'b', 0, (byte) 0xff, '"', '\\'}, "\u00e9\u202e\n".getBytes(StandardCharsets.UTF_8));
    redis.hset("h", "the field", "v");
    redis.sadd("s", "the member");
    redis.zadd("z", 1.5, "the scored");
    redis.xadd("x", XAddParams.xAddParams(), Map.of("the", "entry"));
    for (int i = 0; i <= 100; i++) redis.rpush("l", "element " + i);
    logIn("default", PASSWORD);
    browser.click("Keys");
    show("b\\x00\\xff\"\\\\", "\u00e9\\xe2\\x80\\xae\\n");
    show("h", "the field");
    show("s", "the member");
    show("z", "1.5\tthe scored");
    show("x", "the: entry");
    show("l", "element 99");
    show("Next", "100\telement 100");
  }

  @Test
  void documentsAndFiltersAreShown() throws Exception {
    send("JSON.SET", "doc", "$", "{\"id\":9007199254740993,\"text\":\"a\\n" + IMAGE + "\"}");
    send("JSON.SET", "large", "$", "{\"part\":\"the part\",\"rest\":\"" + "x".repeat(2 << 20) + "\"}");
    send("BF.RESERVE", "seen", "0.01", "4321");
    send("CF.ADD", "kept", "a");
    logIn("default", PASSWORD);
    browser.click("Keys");
    show("doc", "\"id\": 9007199254740993,\n  \"text\": \"a\\n" + IMAGE);
    show("seen", "Capacity\t4321");
    show("kept", "Number of items inserted\t1");
    show("large", "too long to show");
    browser.run("document.querySelector('[name=path]').focus()");
    enter("$.part", "\"the part\"");
  }

  @Test
  void seriesAreDrawnAndSketchesAreShown() throws Exception {
    send("TS.ADD", "short", "5", "-2.5", "LABELS", "room", IMAGE);
    send("TS.CREATE", "long");
    send("TS.MADD", IntStream.range(0, 1000).boxed()
        .flatMap(n -> Stream.of("long", "" + (1_700_000_000_000L + n), "" + n)).toArray(String[]::new));
    send("CMS.INITBYDIM", "counts", "321", "2");
    send("TOPK.RESERVE", "best", "3");
    send("TOPK.INCRBY", "best", "tea", "7");
    send("TDIGEST.CREATE", "waits");
    send("TDIGEST.ADD", "waits", "3", "4", "8");
    logIn("default", PASSWORD);
    browser.click("Keys");
    show("short", "room " + IMAGE);
    browser.awaitText("-2.5");
    show("long", "1,000 samples");
    // The legend has the last of 500 buckets.
    browser.awaitText("998.5");
    browser.await("return document.querySelector('[aria-label=\"Samples over time\"] canvas') !== null");
    show("counts", "width\t321");
    show("best", "7\ttea");
    show("waits", "0.5\t4");
  }

  @Test
  void placementRulesAreShownWithTheirState() throws Exception {
    send("PLACEMENT", "SET RULE name on-flash all true on disk=ssd replicas 1 force true".split(" ", -1));
    logIn("default", PASSWORD);
    show("Placement", "on-flash");
    browser.awaitText("disk=ssd");
    browser.awaitText("unsatisfiable");
    send("PLACEMENT", "SET RULE name on-flash all true replicas 1 force true".split(" ", -1));
    browser.await("return document.querySelector('[aria-label=Rules] .badge').innerText === 'met'");
  }

  private void send(String command, String... arguments) {
    redis.sendCommand(() -> command.getBytes(StandardCharsets.UTF_8), arguments);
  }

  @Test
  void theKeyboardIsEnoughAndASecondEnterConfirmsNothing() throws Exception {
    logIn("default", PASSWORD);
    browser.type("9");
    browser.awaitElement("textarea:focus");
    enter("MULTI\nSET k \"a b\"\nGET k\nEXEC", "2) \"a b\"");
    enter("SUBSCRIBE news", "SUBSCRIBE needs a connection that stays open");
    enter("FLUSHALL", "deletes all keys");
    browser.type(ENTER);
    browser.awaitElement("textarea:focus");
    assertTrue(redis.exists("k"));

    browser.type(ESCAPE + "8");
    browser.awaitText("1 key");
    browser.type("/k" + ENTER);
    browser.awaitText("3 B");
    browser.type(ESCAPE + "9");
    browser.awaitElement("textarea:focus");
    browser.type(UP);
    browser.await("return document.activeElement.value === 'FLUSHALL'");
    browser.type(ENTER);
    browser.awaitElement("dialog[open]");
    browser.type(TAB + ENTER);
    browser.awaitElement("textarea:focus");
    assertFalse(redis.exists("k"));
  }

  @Test
  void aUserWithFewRightsGetsOnlyTheDataThatTheRulesAllow() throws Exception {
    redis.aclSetUser("shop", "on", ">p", "~shop:*", "+@read");
    redis.mset("shop:1", "ours", "bank:1", "theirs");
    logIn("shop", "wrong");
    browser.awaitText("Wrong user or password");
    browser.type("p" + ENTER);
    show("shop:1", "ours");
    show("bank:1", "NOPERM");
    assertEquals(2, browser.run("return document.querySelectorAll('nav a').length"));
    browser.click("Log out");
    browser.awaitElement("[type=password]");
  }

  private void logIn(String user, String password) throws IOException, InterruptedException {
    browser.open(proxy.url());
    browser.awaitElement("[type=password]:focus");
    browser.run("document.querySelector('[name=user]').focus()");
    browser.type(user + TAB + password + ENTER);
    browser.awaitElement("nav, .notice");
  }

  private void show(String control, String text) throws IOException, InterruptedException {
    browser.click(control);
    browser.awaitText(text);
  }

  private void enter(String input, String text) throws IOException, InterruptedException {
    browser.type(input + ENTER);
    browser.awaitText(text);
  }
}
