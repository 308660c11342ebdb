package io.vertikv.sql.execution;

import io.vertikv.sql.analysis.StatementAnalyzer;
import io.vertikv.sql.h2.H2Block;
import io.vertikv.sql.h2.H2Session;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.plan.ChangePlan;
import io.vertikv.sql.plan.Inputs;
import io.vertikv.sql.plan.JoinedRows;
import io.vertikv.sql.plan.Pushdown;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.type.Description;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.ResultColumn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An analysed statement, with H2's plans for those of its blocks that have run. */
final class StatementPlan {
  /** @param engine null if the block only passes on the rows of one query */
  record Planned(JoinedRows input, H2Block engine) {}

  final StatementAnalyzer.Analyzed analyzed;
  final Description description;

  /** An estimate. */
  long heapBytes;
  private final H2Session session;
  private final Map<SelectBlock, Planned> blocks = new HashMap<>();

  StatementPlan(H2Session session, StatementAnalyzer.Analyzed analyzed, boolean explains) {
    this.session = session;
    this.analyzed = analyzed;
    List<ResultColumn> columns = explains ? List.of(new ResultColumn("QUERY PLAN", PgType.TEXT.single())) : StatementAnalyzer.columnsOf(analyzed.rows());
    description = new Description(analyzed.parameters(), columns.isEmpty() && analyzed.rows() instanceof ChangePlan ? null : columns);
  }

  Planned planned(SelectBlock block) {
    return blocks.computeIfAbsent(block, _ -> {
      JoinedRows input = Pushdown.of(block);
      boolean passes = input.sources().size() == 1 && !(input.sources().getFirst().source() instanceof RowSource.Stored) && !block.isGrouped()
          && block.calls().isEmpty() && block.arrangement().keys().isEmpty() && Inputs.of(input.where()).without(input.variables()).variables().isEmpty();
      long bytes = passes ? 0 : H2Block.heapBytes(block, input);
      RunningWork.hold(bytes);
      heapBytes += bytes;
      return new Planned(input, passes ? null : new H2Block(session, block, input));
    });
  }

  /** Before it waits for its next run. */
  void close() {
    for (Planned each : blocks.values()) if (each.engine != null) each.engine.close();
  }
}
