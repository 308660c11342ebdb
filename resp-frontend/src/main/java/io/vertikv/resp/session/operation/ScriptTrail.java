package io.vertikv.resp.session.operation;

import io.vertikv.resp.command.ScriptListener;
import java.util.ArrayList;
import java.util.List;

/** What the last run of a script has left beside its writes and its reply. Filled where the script runs. */
final class ScriptTrail implements ScriptListener {
  private List<Runnable> tasks = List.of();

  /** A new run begins. */
  void clear() { tasks = List.of(); }

  @Override
  public void unlessUndone(Runnable task) {
    if (tasks.isEmpty()) tasks = new ArrayList<>();
    tasks.add(task);
  }

  /** The script has ended, and what it did stays. */
  void finish() {
    for (int i = 0; i < tasks.size(); i++) tasks.get(i).run();
    tasks = List.of();
  }
}
