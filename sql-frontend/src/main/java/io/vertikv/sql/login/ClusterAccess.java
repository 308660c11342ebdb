package io.vertikv.sql.login;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.Reply;
import io.vertikv.sql.storage.Storage;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** How a SQL server reaches the nodes. Any thread may call it, and it never blocks. */
public interface ClusterAccess {
  /** One connection in Redis' protocol. Bytes arrive in order, until it is lost. */
  interface NodeWire {
    void write(Buffer bytes);

    void close();
  }

  /** What one session works with. @param commands runs a command that concerns no keys */
  record SessionClient(Storage storage, Function<List<Buffer>, Future<Reply>> commands, Runnable close) {
    Future<Reply> command(String... words) { return commands.apply(Stream.of(words).map(Buffer::buffer).toList()); }
  }

  /** Nodes are numbered from 0. */
  int nodes();

  /** Both callbacks may run on any thread, and {@code closed} more than once. */
  Future<NodeWire> open(int node, Consumer<Buffer> received, Runnable closed);

  /**
   * For the reads and writes of one session. Call it on that session's thread.
   *
   * @param confined the user's own rights do not suffice
   * @param home the node that lists the session at the moment
   */
  Future<SessionClient> connect(ClientOptions user, boolean confined, IntSupplier home);
}
