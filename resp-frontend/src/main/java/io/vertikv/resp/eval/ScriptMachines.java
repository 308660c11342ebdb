package io.vertikv.resp.eval;

import java.util.ArrayDeque;

/** The idle machines for EVAL of a node. Any thread. */
final class ScriptMachines {
  /** More scripts than that seldom run at once; the others make a machine and drop it. */
  private static final int IDLE_MAX = 4;

  private final ArrayDeque<ScriptMachine> idle = new ArrayDeque<>();

  /** The one given back last, whose cache is the warmest. Null: none is idle. */
  synchronized ScriptMachine take() {
    return idle.pollLast();
  }

  synchronized void giveBack(ScriptMachine machine) {
    idle.add(machine);
    if (idle.size() > IDLE_MAX) idle.removeFirst();
  }

  synchronized long idleBytes() { return idle.stream().mapToLong(ScriptMachine::bytes).sum(); }
}
