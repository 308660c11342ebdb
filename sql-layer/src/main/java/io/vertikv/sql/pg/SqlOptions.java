package io.vertikv.sql.pg;

import io.vertx.core.net.ServerSSLOptions;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * How a {@link SqlServer} serves.
 *
 * @param port 0: any free one
 * @param statementMillisMax a session may set a shorter time for its statements
 * @param memoryBytes what a statement may add to a heap that is half full, and what large messages may take together
 * @param tls gives the certificate for each new connection; null: there is none
 * @param requiresTls a client that does not ask for TLS is refused
 * @param readCommitted it is the default level, and requested levels count; else all transactions are serializable
 * @param nanos a monotonic clock
 */
public record SqlOptions(String host, int port, int connectionsMax, long statementMillisMax, long memoryBytes,
    Supplier<ServerSSLOptions> tls, boolean requiresTls, boolean readCommitted, LongSupplier nanos) {
  public static final int CONNECTIONS_MAX = 200;
  public static final int STATEMENT_SECONDS_MAX = 3_600;
  /** By default, {@code memoryBytes} is the heap divided by this. */
  public static final int HEAP_PARTS = 8;
}
