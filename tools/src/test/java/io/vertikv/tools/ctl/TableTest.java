package io.vertikv.tools.ctl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {
  @Test
  void aColumnIsDroppedOnlyIfNoRowHasIt() {
    assertEquals(List.of("store  state", "1      up", "2      down"), lines(""));
    assertEquals(List.of("store  name  state", "1            up", "2      b     down"), lines("b"));
  }

  private static List<String> lines(String secondName) {
    Table table = new Table("store", "name", "state");
    table.row(1, "", "up");
    table.row(2, secondName, "down");
    table.dropIfEmpty("name");
    StringWriter text = new StringWriter();
    table.print(new PrintWriter(text));
    return text.toString().lines().toList();
  }
}
