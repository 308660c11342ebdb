package io.vertikv.sql.notify;

import io.vertikv.sql.error.SqlError;

/** The connection of a session that may listen. Its methods are called on the server's event loop, and must not block. */
public interface NotificationClient {
  /** Notifications wait for {@link SessionChannels#deliver}. */
  void wake();

  /** Ends the connection. */
  void dismiss(SqlError why);
}
