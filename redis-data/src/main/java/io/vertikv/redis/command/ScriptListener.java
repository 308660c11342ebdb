package io.vertikv.redis.command;

import java.util.Map;

/** Hears what one run of a script does beside its reads and writes. Called on the thread that runs the script. */
public interface ScriptListener {
  /**
   * The script has called a command. The arguments are not kept.
   *
   * @param db the number of the selected database
   */
  void called(int db, Args args);

  /** The script has called a command that the audit log records, with these fields. */
  void audited(Map<String, String> fields);

  /** Runs the task when the script has ended, still within its transaction, unless the script is aborted and undone. */
  void unlessUndone(Runnable task);
}
