package io.vertikv.transfer.backup;

import java.io.IOException;
import java.util.stream.Stream;

/** The storage is down, busy or silent. The same request may succeed later. */
public final class StorageOutage extends IOException {
  private static final long serialVersionUID = 1L;

  public StorageOutage(String message, Throwable cause) { super(message, cause); }

  /** Whether an attempt of the failed request went without an answer. The last attempt's failure has an earlier outage as suppressed. */
  public static boolean mayStillHappen(IOException failure) {
    return failure instanceof StorageOutage
        || Stream.of(failure.getSuppressed()).anyMatch(StorageOutage.class::isInstance);
  }
}
