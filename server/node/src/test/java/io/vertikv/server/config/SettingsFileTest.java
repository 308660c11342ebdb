package io.vertikv.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.config.setting.SettingOrigin;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as people have them. In the cases, a semicolon ends a line. */
class SettingsFileTest {
  private static final Machine MACHINE = new Machine(8, 16L << 30, 4L << 30);

  @TempDir
  private Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '^',
      textBlock = """
          bind = 0.0.0.0;join = a:16379,b:16379             | bind=0.0.0.0 join=a:16379,b:16379
          bind: ::;join: a:1,;  [::1]:2 # both              | bind=:: join=a:1,[::1]:2
          join = [127.0.0.1:1, localhost:2], port = 5       | port=5 join=127.0.0.1:1,localhost:2
          join = ["127.0.0.1:1"];server { advertise = a:1 } | join=127.0.0.1:1 server.advertise=a:1
          store.labels = zone=a,rack=7                      | store.labels=zone=a,rack=7
          server.requirepass = "join = a:1"                 | server.requirepass=join = a:1
          port = 1#one;sync = never//x;cluster = a# b       | port=1 sync=never cluster=a
          server.requirepass = abc # and "more", a#b        | server.requirepass=abc
          server.requirepass = "a#b//c"#d;# data = a#b      | server.requirepass=a#b//c
          server {;requirepass = abc,;databases = 2,;}      | server.requirepass=abc server.databases=2
          server { requirepass = abc, databases = 2#two;}   | server.requirepass=abc server.databases=2
          server.requirepass = 007                          | server.requirepass=007
          # Redis;PORT 7000;port 7001;timeout 30;hz 10      | port=7001 server.timeout=30s tls.plain-port=true
          requirepass "a \\x41#b";maxclients 5              | server.requirepass=a A#b limits.connections=5
          bind * -::*;loglevel warning;lua-time-limit 250   | bind=0.0.0.0 server.busy-reply-threshold=250ms logging.level=warn
          requirepass x;user default on sanitize-payload #2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881 ~* &* +@all | server.requirepass=x
          aclfile users.acl;dir /var/lib/redis              | acl.file=/var/lib/redis/users.acl
          admin-port 1;cluster-version-max 5;cluster-port 2 | admin-port=1 cluster-version-max=5
          port 0;tls-port 1;tls-cert-file c;tls-key-file k;tls-auth-clients no | tls.port=1 tls.plain-port=false tls.cert-file=c tls.key-file=k tls.auth-clients=no
          tls-replication yes;tls-ca-cert-file a            | replication.tls=true replication.tls-ca=a tls.ca-cert-file=a
          """)
  void aFileSetsWhatItSays(String file, String settings) throws IOException {
    assertEquals(settings, set(read(write(file))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"# caf\u00e9;port = 7000;server.requirepass = \"caf\u00e9\";",
      "# caf\u00e9;port 7000;requirepass caf\u00e9;"})
  void encodingsAndLineEndsMakeNoDifference(String file) throws IOException {
    String clean = set(read(write(file)));
    assertTrue(clean.startsWith("port=7000 server.requirepass=caf\u00e9"), clean);
    for (String end : List.of("\r", "\r\n", "\n"))
      for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE))
        assertEquals(clean, set(read(write("\uFEFF" + file.replace(";", end), charset))));
    assertTrue(refusal(write(file.replace(';', '\n'), StandardCharsets.UTF_16LE)).contains("save it as UTF-8"));
    assertTrue(refusal(write(file.replace(';', '\n'), StandardCharsets.ISO_8859_1))
        .endsWith(": 3): is not UTF-8; save the file as UTF-8"));
  }

  @Test
  void includedFilesAreReadLikeTheFirst() throws IOException {
    Files.writeString(folder.resolve("more.conf"), "# peers\rjoin = localhost:1\r");
    assertEquals("port=5 join=localhost:1", set(read(write("include \"more\";port = 5"))));
    Files.writeString(folder.resolve("2.redis"), "databases 2");
    Files.writeString(folder.resolve("1.redis"), "databases 1\nmaxclients 1");
    assertEquals("server.databases=2 limits.connections=1", set(read(write("include " + folder + "/*.redis"))));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '^',
      textBlock = """
          include "gone.conf";port = 1       | gone.conf: is included, so it must be a file that can be read
          include file("gone.conf")          | gone.conf: is included, so it must be a file that can be read
          include classpath("gone.conf")     | config =
          include "a.conf"                   | includes itself
          port 1;include gone.conf           | gone.conf: is included, so it must be a file that can be read
          port 1;include gone/*.conf         | gone/*.conf: is included
          port 1;rename-command FLUSHALL ""  | rename-command (FILE: 2): is a security setting that is not supported
          user default on #2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881 ~* &* +@all | user (FILE: 1): is a security setting that is not supported
          user default off                   | user (FILE: 1): is a security setting that is not supported
          tls-protocols TLSv1.3              | tls-protocols (FILE: 1): is a security setting that is not supported
          tls-new-rule yes                   | unknown setting tls-new-rule (FILE: 1)
          requirepas x                       | did you mean server.requirepass?
          requirepass = x                    | did you mean server.requirepass?
          requirepass " "                    | must not begin or end with a space
          port = 1;;server.requirepass = abc#Long9Secret | server.requirepass (FILE: 3): # and // begin a comment
          server {;  requirepass: a b//c;}   | server.requirepass (FILE: 2): # and // begin a comment
          cluster-secret = 123,#4            | cluster-secret (FILE: 1): # and // begin a comment
          data = /var//lib                   | data (FILE: 1): # and // begin a comment
          acl.file = users#2.acl             | acl.file (FILE: 1): # and // begin a comment
          replication.masterauth = a"b"c     | FILE: 1: the password would lose its quotes
          sentinel.password = [abc]          | FILE: 1: the password would lose its brackets
          server.requirepass = {}            | FILE: 1: the password would lose its brackets
          server.requirepass = abc,          | FILE: 1: the password would lose its last comma
          server.requirepass = null          | FILE: 1: null would mean no password
          server.requirepass = " abc"        | must not begin or end with a space
          port 0                             | no port would be open for clients
          port 1;bind = a                    | FILE: 2: the file begins like a redis.conf
          """)
  void whatCannotBeHonouredIsRefusedWithItsCause(String content, String cause) throws IOException {
    Path file = write(content);
    assertTrue(refusal(file).contains(cause.replace("FILE", file.toString())), refusal(file));
  }

  @Test
  void aPasswordIsNotCutInAnIncludedFileOrInProperties() throws IOException {
    Files.writeString(folder.resolve("more.conf"), "server.requirepass = abc#def\n");
    assertTrue(refusal(write("include \"more\"")).contains("more.conf: 1): # and // begin a comment"));
    Path properties = Files.writeString(folder.resolve("a.properties"), "server.requirepass = a#b\\\\c\n");
    assertEquals("server.requirepass=a#b\\c", set(read(properties)));
    assertTrue(refusal(Files.writeString(properties, "server.requirepass = a\\c\n")).contains("lose a backslash"));
  }

  @Test
  void aRedisConfNeitherStartsFollowingNorSharesItsDataAndSaysSo() throws IOException {
    EffectiveConfig config = read(
        write("dir /var/lib/redis;replicaof a 1;appendfsync no;dbfilename x;save 1 1;maxmemory 0"));
    assertEquals(NodeConfig.defaults(MACHINE), config.node());
    assertEquals(List.of("dir", "replicaof", "appendfsync", "directives"),
        config.notes().stream().map(note -> note.split(" ")[0]).toList());
    assertTrue(config.text().contains("\n# directives of Redis without effect here: dbfilename, maxmemory, save\n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"server.requirepass = sesame!", "server.requirepass = open:sesame", "server.requirepass = \"sesame",
          "server.requirepass = \"\\sesame\"", "server.requirepass = ${sesame}", "server.requirepass = open,sesame=1",
          "server.requirepass = open,sesame", "server.requirepass = sesame#sesame", "server.requirepass { sesame = 1 }",
          "server.requirepas = sesame",
          "port = 1;requirepass sesame", "port = 1;requirepass sesame=1", "port = 1;requirepass open.sesame = 1",
          "port = 1 requirepass sesame", "join = \"redis://me:sesame@host:1\"", "port = [{requirepass = sesame}]",
          "server = [sesame];server.port = ${server.x}", "requirepass open sesame", "requirepass \"sesame",
          "requirepas sesame", "requirepass open;sesame", "user ann on >sesame", "rename-command CONFIG sesame",
          "tls-key-file-pass sesame", "port 1 masterauth sesame", "masterauth sesame\u0001"})
  void noErrorShowsAPassword(String content) throws IOException {
    Path file = write(content);
    assertTrue(refusal(file).contains(file.toString()), refusal(file));
    assertFalse(refusal(file).contains("sesame"), refusal(file));
  }

  @ParameterizedTest
  @CsvSource({"VERTIKV_REQUIREPASS,sesame", "VERTIKV_PORT,1 VERTIKV_SERVER_REQUIREPASS=sesame",
      "VERTIKV_JOIN,me:sesame@a:1"})
  void norDoesAnErrorInTheEnvironment(String variable, String text) {
    ConfigSources sources = new ConfigSources(Map.of(), Map.of(variable, text), Optional.empty());
    String refusal = assertThrows(ConfigRefused.class, () -> ConfigReader.read(sources, MACHINE)).getMessage();
    assertTrue(refusal.contains(variable) && !refusal.contains("sesame"), refusal);
  }

  @Test
  void nestingThatWouldOverflowTheStackIsRefused() throws IOException {
    for (String text : List.of("a{".repeat(9000) + "}".repeat(9000), "a=" + "[".repeat(9000),
        "a" + ".\"a\" ".repeat(9000) + "=1"))
      assertTrue(refusal(write(text)).contains("has more than 32 levels"));
    assertTrue(refusal(properties("a" + "\\u002ea".repeat(9000) + "=1")).contains("has more than 32 levels"));
    String chain = IntStream.range(0, 3000).mapToObj(i -> "a" + i + "=${a" + (i + 1) + "};")
        .collect(Collectors.joining());
    assertTrue(refusal(write(chain + "a3000=1")).contains("too long a chain"));
    String dots = ".{".repeat(99);
    assertEquals("server.requirepass=" + dots,
        set(read(write("# " + dots + ";server.requirepass = \"" + dots + "\""))));
  }

  @Test
  void aMalformedEscapeInPropertiesIsRefused() throws IOException {
    assertTrue(refusal(properties("data = C:\\users")).contains("must be followed by four hex digits"));
  }

  /** Each of these files would take minutes if a part of the reader were quadratic. */
  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void longNamesAndValuesAreRefusedInLinearTime() throws IOException {
    String word = "z".repeat(500_000);
    assertTrue(refusal(write("port = " + word)).contains("port = zzz"));
    assertTrue(refusal(write(word + " = 1")).contains("unknown setting zzz"));
    assertTrue(refusal(properties("secret ".repeat(100_000))).contains("unknown setting secret"));
  }

  private Path properties(String text) throws IOException {
    return Files.writeString(folder.resolve("a.properties"), text);
  }

  private static String set(EffectiveConfig config) {
    return config.values().stream().filter(value -> value.origin().source() == SettingOrigin.Source.FILE)
        .map(value -> value.setting().path() + "=" + (value.setting().secret() ? value.value() : value.shown()))
        .collect(Collectors.joining(" "));
  }

  private static String refusal(Path file) { return assertThrows(ConfigRefused.class, () -> read(file)).getMessage(); }

  private static EffectiveConfig read(Path file) {
    return ConfigReader.read(new ConfigSources(Map.of(), Map.of(), Optional.of(file)), MACHINE);
  }

  private Path write(String lines) throws IOException {
    return write(lines.replace(';', '\n'), StandardCharsets.UTF_8);
  }

  private Path write(String text, Charset charset) throws IOException {
    return Files.writeString(folder.resolve("a.conf"), text, charset);
  }
}
