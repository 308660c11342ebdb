package io.vertikv.tools.backup;

import java.io.IOException;

/** The storage is down, busy or silent. The same request may succeed later. */
final class StorageOutage extends IOException {
  private static final long serialVersionUID = 1L;

  StorageOutage(String message, Throwable cause) { super(message, cause); }
}
