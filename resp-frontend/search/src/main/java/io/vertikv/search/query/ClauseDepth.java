package io.vertikv.search.query;

import io.vertikv.redis.reply.CommandError;
import java.util.ArrayList;
import java.util.List;

/** Limits how deeply clauses are nested, since they are evaluated by recursion. A chain of operators nests them without parentheses. */
final class ClauseDepth {
  private ClauseDepth() {}

  static void check(Clause whole, int depthMax) {
    List<Clause> level = List.of(whole);
    for (int depth = 0; !level.isEmpty(); depth++) {
      if (depth > depthMax) throw tooDeep(depthMax);
      List<Clause> below = new ArrayList<>();
      for (Clause clause : level) below.addAll(clause.parts());
      level = below;
    }
  }

  static CommandError tooDeep(int depthMax) {
    return new CommandError("ERR a query is limited to " + depthMax + " levels of nesting");
  }
}
