package io.vertikv.proof.sql;

import static io.vertikv.proof.sql.SqlNode.ask;
import static io.vertikv.proof.sql.SqlNode.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.sql.SqlNodeExtension.Settings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(60)
@ExtendWith(SqlNodeExtension.class)
class SqlPreparedMemoryTest {
  @Test
  void theDescriptionsOfPreparedStatementsCount(
      @Settings({"sql-read-committed", "true", "sql.memory", "16mb"}) SqlNode node) throws SQLException {
    Connection sql = node.connect();
    run(sql, IntStream.range(0, 500).mapToObj(i -> "c" + i + " int")
        .collect(Collectors.joining(", ", "create table wide (", ")")));
    String answer = "";
    for (int i = 0; i < 600 && !answer.startsWith("ERROR"); i++) answer = ask(sql, "prepare p" + i + " as table wide");
    assertEquals("ERROR 53200", answer);
  }
}
