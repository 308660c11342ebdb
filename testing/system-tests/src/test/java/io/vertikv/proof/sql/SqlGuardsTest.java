package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.inBackground;
import static io.vertikv.proof.sql.SqlNode.run;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.client.BlockingClient;
import io.vertikv.client.VertikvException;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.store.rpc.net.TestAuthority;
import io.vertikv.tools.Main;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a client of SQL may not do, and what happens to it if it takes too much. */
@Timeout(120)
class SqlGuardsTest {
  /** The letters FILE stand for a path. */
  private static final String TO_CODE_AND_FILES = """
      create alias now_millis for 'java.lang.System.currentTimeMillis'
      create or replace force alias f as 'int f() { return 1; }'
      create trigger t before insert on kept call 'java.lang.Object'
      create aggregate a for 'java.lang.Object'
      create linked table l ('', 'jdbc:h2:FILE', '', '', 'x')
      create table e (a int) engine "java.lang.Object"
      create table e (a java_object)
      select file_read('FILE')
      select "FILE_READ"('FILE'), 1
      select pg_catalog.fıle_write('x', 'FILE')
      select csvwrite('FILE', 'select 1')
      select * from csvread('FILE')
      table csvread('FILE')
      select * from link_schema('s', '', 'jdbc:h2:FILE', '', '', 'public')
      create table e (a bytea default file_read('FILE'))
      create view e as select file_write('x', 'FILE')
      call csvwrite('FILE', 'select 1')
      runscript from 'FILE'
      script to 'FILE'
      backup to 'FILE'
      copy kept to 'FILE'
      copy kept from program 'touch FILE'
      shutdown""";
  private static final String OTHER_WAYS = """
      execute immediate 'script to ''FILE'''
      explain analyze script to 'FILE'
      explain analyze runscript from 'FILE'
      set trace_level_file = 3
      set database_event_listener = 'java.lang.Object'
      alter user sql admin true
      create user u password '' admin
      grant alter any schema to public
      drop all objects delete files
      select nextval('(select * from csvread(''FILE''))')
      select 1 // ' \\n, file_read('FILE') -- '
      select `file_read`('FILE')
      create table e (a other)
      drop schema pg_functions cascade""";

  private static final Map<String, String> ANSWERS = Map.of("ok", "(?!ERROR).*", "full", "ERROR (53200|5400[01])",
      "late", "ERROR 57014");
  private static final Pattern REPEATED = Pattern.compile("«(\\d+):([^«»]*)»");

  @TempDir
  private Path folder;

  @Test
  void noStatementRunsCodeOrUsesAFile() throws SQLException, IOException {
    try (SqlNode node = new SqlNode()) {
      Connection sql = node.connect("&preferQueryMode=simple");
      run(sql, "create table kept (a int)");
      for (String statement : TO_CODE_AND_FILES.lines().toList())
        assertEquals("ERROR 42501", ask(sql, withFile(statement)), statement);
      for (String statement : OTHER_WAYS.lines().toList())
        assertTrue(ask(sql, withFile(statement)).startsWith("ERROR"), statement);
      assertEquals("0", ask(sql, "select count(*) from kept"));
    }
    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(List.of(), files.toList());
    }
  }

  private String withFile(String statement) {
    return statement.replace("FILE'", folder.resolve("file") + "'").replace("\\n", "\n");
  }

  @Test
  void onlyUsersWhoAreGivenSqlLogIn() throws SQLException {
    try (SqlNode node = new SqlNode()) {
      BlockingClient store = node.store();
      String rules = " on >secret ~* +@transaction +@read +@connection +raw.set +raw.del +raw.lock +raw.cas +raw.delrange";
      store.command(("ACL SETUSER shop" + rules + " +sql.login").split(" "));
      store.command(("ACL SETUSER cache" + rules).split(" "));
      store.command("ACL SETUSER reader on >secret %R~* +@transaction +@read +@connection +sql.login".split(" "));
      assertTrue(assertThrows(VertikvException.class, () -> store.command("SQL.LOGIN", "REMOTE")).getMessage()
          .startsWith("DENIED"));

      Connection shop = node.connect("&user=shop&password=secret");
      run(shop, "create table t (a serial primary key)", "insert into t values (1)");
      assertEquals("shop", ask(shop, "select current_user"));
      Connection reader = node.connect("&user=reader&password=secret");
      assertEquals("1", ask(reader, "select count(*) from t"));
      for (String change : List.of("delete from t", "insert into t values (2)", "drop table t"))
        assertEquals("ERROR 42501", ask(reader, change));
      assertEquals("28000", refusal(node, "&user=cache&password=secret"));
      assertEquals("28P01", refusal(node, "&user=shop&password=wrong"));
      assertEquals("28P01", refusal(node, "&user=nobody&password=secret"));
      assertEquals("3D000", refusal(node, "&PGDBNAME=test"));

      store.command("ACL", "DELUSER", "shop");
      assertTrue(ask(shop, "select * from t").startsWith("ERROR"));
      store.command("ACL", "SETUSER", "default", ">word");
      assertEquals("28P01", refusal(node, "&password=wrong"));
      assertEquals("1", ask(node.connect("&password=word"), "select 1"));
    }
  }

  private static String refusal(SqlNode node, String options) {
    return assertThrows(SQLException.class, () -> node.connect(options)).getSQLState();
  }

  @Test
  void tlsIsRequiredWhereThePlainPortIsClosed() throws SQLException, IOException {
    new TestAuthority("sql").writeTo(folder, true);
    try (SqlNode node = new SqlNode("tls.cert-file", folder.resolve("store.pem").toString(), "tls.key-file",
        folder.resolve("store.key").toString(), "tls.auth-clients", "no", "tls.port",
        Integer.toString(SqlNode.freePort()), "tls.plain-port", "false")) {
      assertEquals("1",
          ask(node.connect("&sslmode=verify-full&sslrootcert=" + folder.resolve("authority.pem")), "select 1"));
      assertEquals("28000", refusal(node, "&sslmode=disable"));
    }
  }

  @Test
  @Tag("slow")
  void statementsEndByCancelAndByTimeAndOthersGoOn() throws Exception {
    String endless = "select count(*) from generate_series(1, 1000000000) a, generate_series(1, 1000000000) b where a + b < 0";
    try (SqlNode node = new SqlNode("sql.connections-max", "2"); Statement busy = node.connect().createStatement()) {
      Connection other = node.connect();
      assertEquals("53300", refusal(node, ""));
      // A cancel that arrives before the statement runs is lost, as in PostgreSQL, and the first one is slow to parse.
      assertEquals("0", ask(busy.getConnection(), endless.replace("1000000000", "2")));
      busy.setQueryTimeout(1);
      FutureTask<String> canceled = inBackground(
          () -> assertThrows(SQLException.class, () -> busy.execute(endless)).getSQLState());
      assertEquals("1", ask(other, "select 1"));
      assertEquals("57014", canceled.get());
      run(other, "set statement_timeout = '100ms'");
      assertEquals("ERROR 57014", ask(other, endless));
      assertEquals("ERROR 57014", ask(other, "select pg_sleep(1000)"));
      for (String match : List.of("repeat('a', 4000000) ~ 'b(.*a){250}'",
          "regexp_replace(repeat('a', 4000000), 'b(.*a){250}', '')",
          "strpos(repeat('a', 4000000), repeat('a', 1000000) || 'b')",
          "repeat('a', 4000000) like '%' || repeat('a', 1000000) || 'b'"))
        assertEquals("ERROR 57014", ask(other, "select " + match), match);
      run(other, "reset statement_timeout");
      assertEquals("f", ask(other, "select repeat('a', 99) ~ '(.*a){50}b'"));
      assertEquals("f", ask(other, "select repeat('a', 99) like '" + "%a".repeat(100) + "'"));
      assertEquals("1", ask(other, "select 1"));
    }
  }

  /** In a process of its own, which ends if its heap is full. */
  @Test
  @Tag("slow")
  @Timeout(1_200)
  void aStatementCannotFillTheHeap() throws Exception {
    int port = SqlNode.freePort();
    // As the launcher starts a node. The estimates of sizes are for these headers, and the statements compute for minutes.
    List<String> flags = new ArrayList<>(
        List.of("-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:+UseCompactObjectHeaders", "-XX:TieredStopAtLevel=4"));
    // Maven sets these flags, which only save CPU time.
    String inlining = System.getProperty("vertikv.jit.inline");
    if (inlining != null) flags.addAll(List.of(inlining.split(" ")));
    flags.addAll(NodeProcess.memoryFlags(384, folder));
    try (NodeProcess node = NodeProcess.launch(Main.class, flags, folder.resolve("data"), folder.resolve("log"),
        List.of("--sql-port", Integer.toString(port)))) {
      node.awaitPort();
      for (String line : Files.readAllLines(Path.of("src/test/resources/sql/oversized.txt"))) {
        if (line.startsWith("#")) continue;
        String[] parts = line.split(" ", 2);
        String sql = expanded(parts[1]);
        String expected = ANSWERS.getOrDefault(parts[0].replace("*", ""), parts[0].replace("*", ""));
        String options = "&preferQueryMode=simple"
            + (parts[0].equals("late") ? "&socketTimeout=10&options=-cstatement_timeout=1000" : "");
        List<FutureTask<String>> answers = Stream.generate(() -> inBackground(() -> {
          try (Connection connection = SqlNode.connect(port, options)) {
            return ask(connection, sql);
          }
        })).limit(parts[0].endsWith("*") ? 30 : 1).toList();
        for (FutureTask<String> answer : answers) assertLinesMatch(List.of(expected), List.of(answer.get()), line);
      }
    }
  }

  private static String expanded(String text) {
    return !text.contains("«")
        ? text
        : expanded(REPEATED.matcher(text).replaceAll(part -> IntStream.range(0, Integer.parseInt(part.group(1)))
            .mapToObj(i -> part.group(2).replace("§", Integer.toString(i)).replace("¶", Integer.toString(i + 1)))
            .collect(Collectors.joining())));
  }

  @Test
  @Tag("slow")
  void damagedAndOversizedMessagesGetAnError() throws IOException, SQLException {
    byte[] login = message(0, "\0\3\0\0user\0default\0\0");
    try (SqlNode node = new SqlNode()) {
      assertEquals("08P01", firstError(node, new byte[]{0x7F, -1, -1, -1}));
      assertEquals("08P01", firstError(node, "GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8)));
      assertEquals("08P01", firstError(node, new byte[4]));
      assertEquals("0A000", firstError(node, message(0, "\0\2\0\0")));
      assertEquals("08P01", firstError(node, message(0, "\0\3\0\0user")));
      assertEquals("08P01", firstError(node, login, new byte[]{'Q', 0x7F, -1, -1, -1}));
      assertEquals("08P01", firstError(node, login, new byte[]{'Q', -1, -1, -1, -1}));
      assertEquals("08P01", firstError(node, login, message('?', "")));
      assertEquals("08P01", firstError(node, login, message('Q', "no end")));
      assertEquals("22021", firstError(node, login, message('Q', "select '\u00ff'\0")));
      byte[] parse = message('P', "\0select $1::int\0\0\0");
      assertEquals("08P01", firstError(node, login, parse, message('B', "\0\0\0\0\0\1\u007f\u00ff\u00ff\u00ff")));
      assertEquals("08P01", firstError(node, login, parse, message('B', "\0\0\0\1\0\1\0\1\0\0\0\1x\0\0"),
          message('E', "\0\0\0\0\0"), message('S', "")));
      assertEquals("22P03", firstError(node, login, parse, message('B', "\0\0\0\1\0\1\0\1\0\0\0\5xxxxx\0\0"),
          message('E', "\0\0\0\0\0"), message('S', "")));

      byte[] exchange = ByteBuffer.allocate(200).put(parse).put(message('B', "\0\0\0\0\0\1\0\0\0\0017\0\0"))
          .put(message('D', "P\0"))
          .put(message('E', "\0\0\0\0\0")).put(message('S', "")).array();
      SplittableRandom random = new SplittableRandom(1);
      for (int i = 0; i < 200; i++) {
        byte[] damaged = exchange.clone();
        damaged[random.nextInt(64)] = (byte) random.nextInt();
        byte[] padded = Arrays.copyOf(damaged, damaged.length + (1 << 16));
        try {
          assertNotEquals("XX000", firstError(node, login, padded), "damage " + i);
        } catch (SocketTimeoutException waiting) {
          // A long message is refused before the login has ended, and awaited after it.
          assertTrue(endsWithinAllowedMessage(padded), "no answer to damage " + i);
        }
      }
      assertEquals("1", ask(node.connect(), "select 1"));
    }
  }

  private static boolean endsWithinAllowedMessage(byte[] messages) {
    for (int at = 1; at + Integer.BYTES <= messages.length;) {
      int length = ByteBuffer.wrap(messages).getInt(at);
      if (length < Integer.BYTES || length > 16 << 20) return false;
      at += length + 1;
    }
    return true;
  }

  /** @param type 0: none */
  private static byte[] message(int type, String body) {
    ByteBuffer bytes = ByteBuffer.allocate((type == 0 ? 0 : 1) + Integer.BYTES + body.length());
    if (type != 0) bytes.put((byte) type);
    return bytes.putInt(Integer.BYTES + body.length()).put(body.getBytes(ISO_8859_1)).array();
  }

  /** Its SQLSTATE. */
  private static String firstError(SqlNode node, byte[]... messages) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", node.port())) {
      socket.setSoTimeout(10_000);
      DataInputStream in = new DataInputStream(socket.getInputStream());
      for (byte[] message : messages) socket.getOutputStream().write(message);
      while (true) {
        int type = in.readByte();
        String body = new String(in.readNBytes(in.readInt() - Integer.BYTES), ISO_8859_1);
        if (type == 'E') return body.replaceFirst("(?s).*?\0C(.{5})\0.*", "$1");
      }
    }
  }
}
