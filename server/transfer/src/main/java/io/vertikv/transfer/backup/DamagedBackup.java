package io.vertikv.transfer.backup;

import java.io.IOException;

/** The storage has answered, and what it holds cannot be restored. Other failures say nothing about the backup. */
public final class DamagedBackup extends IOException {
  private static final long serialVersionUID = 1L;

  public DamagedBackup(String message) { super(message); }

  DamagedBackup(String message, Throwable cause) { super(message, cause); }
}
