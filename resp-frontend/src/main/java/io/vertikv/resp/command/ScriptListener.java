package io.vertikv.resp.command;

/** Hears what one run of a script does beside its reads and writes. Called on the thread that runs the script. */
public interface ScriptListener {
  /** Runs the task when the script has ended, still within its transaction, unless the script is aborted and undone. */
  void unlessUndone(Runnable task);
}
