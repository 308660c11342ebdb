package io.vertikv.sql.pg;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import io.vertikv.sql.text.StatementShape;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.memory.SqlMemory;
import io.vertikv.sql.memory.ConnectionMemory;
import org.junit.jupiter.api.Test;

class KnownShapesTest {
  private final KnownShapes shapes = new KnownShapes(new ConnectionMemory(new SqlMemory(1 << 20), 1 << 20));

  @Test
  void aShapeIsParsedOnceAfterItHasSucceeded() {
    assertNull(shapes.statementOf(shape("t", 1)));
    shapes.learn(shape("t", 1));
    SqlStatement.Data parsed = shapes.statementOf(shape("t", 2));
    assertEquals(1, parsed.parameters());
    assertSame(parsed, shapes.statementOf(shape("t", 3)));
  }

  @Test
  void shapesThatComeOnceDisplaceNoneThatIsInUse() {
    shapes.learn(shape("t", 1));
    for (int i = 0; i < 1_000; i++) {
      shapes.learn(shape("t" + i, 1));
      assertNotNull(shapes.statementOf(shape("t", i)));
    }
    assertNull(shapes.statementOf(shape("t0", 1)));
  }

  private static StatementShape shape(String table, int id) {
    return StatementShape.of("delete from " + table + " where id = " + id);
  }
}
