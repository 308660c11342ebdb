package io.vertikv.proof.sim.mutation;

import io.vertikv.sql.session.SqlAdmission;
import io.vertx.core.Future;

/** Takes every statement of SQL for the first of its transaction. */
record ForgetfulEntrance(SqlAdmission.Entrance entrance) implements SqlAdmission.Entrance {
  @Override
  public Future<Void> enter(SqlAdmission.Step step) { return entrance.enter(SqlAdmission.Step.FIRST); }

  @Override
  public void leave() { entrance.leave(); }
}
