package io.vertikv.resp.acl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Caller;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.resp.server.TestServer;
import io.vertikv.resp.server.Wire;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules that Redis 7.2 does not have, and what is reported of a refusal. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PermissionsTest {
  private final TestServer server = TestServer.start();
  private final CommandCatalog catalog = server.frontEnd().access().catalog();

  @AfterAll
  void stop() { server.close(); }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(textBlock = """
      ~shop:* +@read +@write,      REPLAY n 0 1 0 3 COPY other:a shop:copy, KEY
      ~shop:* +@all,               RESTORE-KEYS batch,                      KEY
      %R~* +@all,                  RESTORE-KEYS batch,                      KEY
      %W~* +@all,                  RESTORE-KEYS batch,
      ~shop:* +@all,               REPLAY n,                                KEY
      %R~* +@all,                  REPLAY n 0 1 0 2 DEL a,                  KEY
      ~* +@write -del,             REPLAY n 0 1 0 3 SET a b 0 2 DEL a,      COMMAND
      ~* +@write -del,             REPLAY n 0 1 99 2 DEL a,                 COMMAND
      ~* +@all -xgroup|destroy,    REPLAY n 0 1 0 4 XGROUP DESTROY x g,     COMMAND
      ~* +@write -del,             REPLAY n 0 1 0 3 SET a b,
      ~* +@all,                    REPLAY n 0 1 0 2 DEL a,
      ~* +@read +@transaction,     LOCK k,                                  COMMAND
      ~* +@all -@write,            LOCK k,                                  COMMAND
      %R~* +@all,                  LOCK k,                                  KEY
      ~k +@transaction +set,       LOCK k,
      ~shop:* +@all,               CHANGES 1,                               KEY
      ~shop:* +snapshot,           SNAPSHOT SCAN 1 0,                       KEY
      %R~* +changes,               CHANGES 1,
      ~shop:* +@all,               SYNC,                                    KEY
      ~shop:* +psync -@admin,      PSYNC ? -1,                              COMMAND
      +psync +replconf +ping,      PSYNC ? -1,
      %R~* +@admin,                PSYNC ? -1,
      ~shop:* +@all,               DEBUG OBJECT other:a,                    KEY
      ~shop:* +@all,               DEBUG SLEEP 0,
      ~* alldbs +get,              GET a,
      (~* alldbs +get),            GET a,
      ~* +@json +@search +@array,  GET a,                                   COMMAND
      ~* +json.get +vadd,          GET a,                                   COMMAND
      ~* +@all -@bloom -client|capa, GET a,
      """)
  void aUserOfAFileIsAllowedWhatTheRulesSay(String rules, String command, Denial.Reason reason) {
    Args args = args(command);
    Denial denial = read("user u on " + rules).check(catalog.find(args), args);
    assertEquals(reason, denial == null ? null : denial.reason());
  }

  @ParameterizedTest
  @ValueSource(strings = {"db=0,1", "resetdbs", "(+get db=1)", "+@jsno", "-flushal", "%X~a"})
  void aRuleThatCannotBeHonouredIsNamedWithItsLine(String rule) {
    String error = assertThrows(CommandError.class, () -> read("# users\nuser u on >sesame " + rule)).text();
    assertTrue(error.startsWith("ERR users.acl:2: Error in applying operation '" + rule + "': "), error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"user u on sesame", "user u on >open sesame", "user u on #sesame", "user u on <sesame",
      "user u (>sesame +get)", "user u (+get >sesame", "usr u >sesame", "requirepass sesame"})
  void anErrorInAFileShowsNoPassword(String line) {
    String error = assertThrows(CommandError.class, () -> read(line)).text();
    assertTrue(error.startsWith("ERR users.acl:1: "), error);
    assertFalse(error.contains("sesame"), error);
  }

  @Test
  void theLogDescribesTheClientOfAScriptWithAllFields() {
    try (Wire admin = server.connect(); Wire client = server.connect()) {
      admin.ask("ACL", "SETUSER", "limited", "on", "nopass", "+@all", "-get");
      client.ask("AUTH", "limited", "any");
      client.ask("CLIENT", "SETNAME", "worker");
      client.ask("EVAL", "return redis.call('GET', 'a')", "0");
      String logged = lastClient(admin);
      assertEquals(fields(client.ask("CLIENT", "INFO")), fields(logged));
      assertTrue(logged.contains(" name=worker ") && logged.contains(" user=limited "), logged);

      User user = read("user old on");
      Caller ofOlderNode = new Caller("10.0.0.1:5000", user.encoded());
      Access access = server.frontEnd().access();
      assertThrows(CommandError.class, () -> access.checkCall(user, args("GET a"),
          (reason, object) -> access.noteScriptDenials(ofOlderNode, reason, object, 1, 0)));
      assertEquals(fields(logged), fields(lastClient(admin)));
      assertTrue(lastClient(admin).contains(" addr=10.0.0.1:5000 "));
    }
  }

  private static String lastClient(Wire admin) {
    return admin.command("ACL", "LOG", "1").replyLines().stream().filter(line -> line.contains("addr=")).findFirst()
        .orElseThrow();
  }

  private static List<String> fields(String line) {
    return Stream.of(line.substring(line.indexOf("id=")).split(" ")).map(field -> field.split("=")[0]).toList();
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(textBlock = """
      %R~*,    '',  false, true
      %R~*,    '',  true,  false
      %W~*,    '',  false, false
      %R~a*,   '',  false, false
      %R~a*,   ab,  false, true
      ~ab,     ab,  false, false
      """)
  void aPrefixNeedsAPatternForAllOfItsKeys(String rule, String prefix, boolean writes, boolean isAllowed) {
    User user = User.named(catalog, "u", 0).with(List.of(rule, "+@all"));
    Args args = args("PING");
    assertEquals(isAllowed, user.mayUsePrefixes(catalog.find(args), args, List.of(prefix.getBytes(UTF_8)), writes));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"(+get ~f(x))", "(+get &c))", "(allchannels +set|a))", "(+set|a) +get ~k)", "(~a) ~b) +set|c))"})
  void aSelectorWhoseWordsEndWithAParenthesisIsReadAsItWasSaved(String selector) {
    String line = User.named(catalog, "u", 0).with(List.of(selector, "(~other +del)", "max-connections=3")).line();
    assertEquals(line, read(line).line());
  }

  @Test
  void aRuleBehindAWrittenSelectorStaysWithTheUser() {
    assertEquals(read("user u +set|a) (~k +get)").line(), read("user u (~k +get) +set|a)").line());
  }

  private List<String> wordsOfSelector(Stream<String> rules) {
    Selector selector = new Selector(catalog);
    rules.forEachOrdered(rule -> selector.apply(rule, false));
    return selector.words();
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      %R~a ~b %W~a,                            ~a ~b resetchannels -@all
      %R~a ~b resetkeys ~b %W~a,               ~b %W~a resetchannels -@all
      +set +get +del -set,                     resetchannels -@all +get +del -set
      +get|a +getex|b +get|~ +del +get +get|c, resetchannels -@all +getex|b +del +get +get|c
      """)
  void aLaterRuleChangesTheEarlierOneOnItsSubject(String rules, String words) {
    assertEquals(words, String.join(" ", wordsOfSelector(Stream.of(rules.split(" ", -1)))));
  }

  /** A file has room for so many. Comparing each rule with all earlier ones would be 45 billion comparisons. */
  @ParameterizedTest
  @ValueSource(strings = {"~", "+get|"})
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void manyRulesAreReadWithoutQuadraticWork(String prefix) {
    int rules = 300_000;
    assertEquals(rules + 2, wordsOfSelector(IntStream.range(0, rules).mapToObj(number -> prefix + number)).size());
  }

  private User read(String file) {
    return UserText.read("users.acl", file.getBytes(UTF_8), name -> User.named(catalog, name, 0)).firstEntry()
        .getValue();
  }

  private static Args args(String command) {
    return Args.of(0, Stream.of(command.split(" ")).map(word -> word.getBytes(UTF_8)).toArray(byte[][]::new));
  }

  /** The keys and the proof were computed with Python's hashlib. */
  @Test
  void keysForScramAreStoredBehindTheirUserAndAProofFitsOneChallenge() {
    User user = read("user u on >pencil").withScramKeys(List.of("pencil"));
    UserTable table = UserTable.NONE.next(next -> next.users().put("u", user));
    HexFormat hex = HexFormat.of();
    String plain = hex.formatHex(read("user u on >pencil").encoded());
    assertEquals("010101" + plain, hex.formatHex(
        UserTable.NONE.next(next -> next.users().put("u", read("user u on >pencil"))).encode()));
    assertEquals("020101" + plain + "4035f82c2655249b3b1e43250b49564215b9d74a7e2ea9d26fce7b7d33ce78e3e1"
        + "68493344a1391891188840ed847c7112b2f9c3e4437bebfa323c7a0471b7bc2e", hex.formatHex(table.encode()));
    User stored = UserTable.decode(catalog, table.encode()).users().get("u");
    String last = "c=biws,r=xAAAA,p=PeC+7W3DQFd8S+MenaRc3Oh815MssMElCV4i6OLv5jI=";
    assertEquals("bF/1H6TMWZY640xOQG2zXcWNaCc21Y6nG9uj0KyFoiM=",
        new ScramExchange("u", "n,,n=,r=x", new byte[3]).verify(stored, last).serverSignature());
    assertNull(new ScramExchange("u", "n,,n=,r=x", new byte[]{1, 2, 3}).verify(stored, last));
  }
}
