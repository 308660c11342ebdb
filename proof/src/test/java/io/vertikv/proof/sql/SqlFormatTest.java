package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Pins the stored keys of SQL. They must stay readable, also by a newer H2. {@code -Drewrite=true} writes the file anew, which is only
 * right while no release has stored it.
 */
@Timeout(60)
class SqlFormatTest {
  private static final Path STORED = Path.of("src/test/resources/sql/format-1.hex");
  private static final String SCHEMA = """
      create schema s;
      create sequence s.numbers start with 5;
      create table p (id serial primary key, name varchar(9) unique, price numeric(7,2) check (price <> 0), n bigint default nextval('s.numbers'));
      create table c (p int references p on delete cascade, t bool, d float8, y bytea, u uuid, j json, day date, tm time, ts timestamp, tz timestamptz);
      create index down on p (price desc, name);
      create view loud as select name || name as twice from p;
      insert into p (name, price) values ('é', -1.5), (null, 20);
      insert into c values (1, true, 0.5, '\\x00', '00000000-0000-0000-0000-000000000001', '[1]', '2027-01-02', '03:04:05.6', '1969-01-02 03:04:05', '2027-01-02 03:04:05+01');
      alter table c add column late text default 'old'""";

  @Test
  void whatWasStoredIsReadAndWrittenOn() throws IOException, SQLException {
    if (Boolean.getBoolean("rewrite")) rewrite();
    try (SqlNode node = new SqlNode()) {
      for (String line : Files.readAllLines(STORED))
        node.store().put(bytes(line.split(" ")[0]), bytes(line.split(" ")[1]));
      Connection sql = node.connect();
      run(sql, "set time zone 'UTC'");

      assertEquals("2|null|20.00|6\n1|é|-1.50|5", ask(sql, "select * from p where price < 99 order by price desc"));
      assertEquals(
          "1|t|0.5|\\x00|00000000-0000-0000-0000-000000000001|[1]|2027-01-02|03:04:05.6|1969-01-02 03:04:05|2027-01-02 02:04:05+00|old",
          ask(sql, "select * from c where p = 1"));
      assertEquals("éé", ask(sql, "select max(twice) from loud"));
      assertEquals("ERROR 23505", ask(sql, "insert into p (id, name, n) values (9, 'é', 0)"));
      assertEquals("ERROR 23514", ask(sql, "update p set price = 0"));
      assertEquals("33|37", ask(sql, "insert into p (name) values ('new') returning id, n"));
      run(sql, "delete from p where id = 1", "alter table p drop column n");
      assertEquals("0", ask(sql, "select count(*) from c"));
    }
  }

  private static Buffer bytes(String hex) { return Buffer.buffer(HexFormat.of().parseHex(hex)); }

  private static void rewrite() throws IOException, SQLException {
    try (SqlNode node = new SqlNode()) {
      run(node.connect(), SCHEMA.split(";\n"));
      Files.write(STORED, node.store().scan(Scan.of(RawRange.all())).stream()
          .map(entry -> HexFormat.of().formatHex(entry.key().getBytes()) + " "
              + HexFormat.of().formatHex(entry.value().getBytes()))
          .toList());
    }
  }
}
