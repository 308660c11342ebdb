package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Databases;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The part of an operation that runs at the leader, and holds its outcome. It is the same for a session of this node and for one of
 * another node. Methods without a comment mean what they mean in {@link RegionOperation} and its roles.
 */
interface OperationRun {
  Mode mode();

  void keys(Databases databases, Consumer<byte[]> each);

  default byte[] firstKey(Databases databases) { return null; }

  default byte[] secondKey(Databases databases, UnaryOperator<byte[]> values) { return null; }

  default void routingKeys(Databases databases, Consumer<byte[]> each) { keys(databases, each); }

  default void watchedKeys(Databases databases, Consumer<byte[]> each) {}

  default boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }

  default long asOf() { return 0; }

  /** True if it may add data. */
  default boolean mayGrow() { return false; }

  /** True if it may change which stored database a number stands for. */
  default boolean mayRemapDatabases() {
    return false;
  }

  void run(Tx tx, NodeDatabases maps, KeyspaceEvents events, long replyBytesMax);

  /** Before it runs: CLIENT NO-TOUCH. */
  default void leaveUntouched() {}

  /** Before it runs: the outcome of each script ends with the number of its calls. */
  default void countCalls() {}

  /** Before it runs: the outcomes of its scripts list their audited calls. */
  default void auditScripts() {}

  /** Before it runs: the outcomes of its scripts have their statistics and logs. @param slowMicros the threshold of the slow log; negative: off */
  default void reportScripts(long slowMicros) {}

  /** Receives the duration of the last run, for the statistics of commands. */
  default void took(long nanos) {}

  /** After a run: whether its replies take more than so many bytes, or one was refused for its length. */
  default boolean repliesExceed(long bytes) {
    return false;
  }

  void writeOutcome(ByteWriter out);

  void readOutcome(ByteReader in);

  default byte[] outcome() { return outcomeAfter(OperationCodec.NO_HEAD); }

  default byte[] outcomeAfter(byte[] head) { return OperationCodec.outcome(head, this::writeOutcome); }
}
