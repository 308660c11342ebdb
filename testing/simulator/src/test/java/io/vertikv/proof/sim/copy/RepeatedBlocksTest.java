package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.copy.Applier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An applier sends a command that REPLAY does not take in a block with its checkpoint. */
class RepeatedBlocksTest extends SitesFixture {
  private final Site target = site("target");
  private final InterceptedCluster cluster = new InterceptedCluster(threads, tool.to(target));
  private final List<List<byte[]>> late = new ArrayList<>();

  /** The next block gets UNKNOWN, and runs just before the one that follows it. */
  private void delayNextBlock() {
    cluster.once("MULTI", () -> {
      late.add(cluster.request());
      holdUntilExec();
      return RespReply.OK;
    });
  }

  private void holdUntilExec() {
    cluster.once(".", () -> {
      late.add(cluster.request());
      if (!new WriteCommand(0, cluster.request()).name().equals("EXEC")) {
        holdUntilExec();
        return RespReply.QUEUED;
      }
      cluster.once("MULTI", this::deliverLateBlock);
      return RespReply.error("UNKNOWN the block may have run");
    });
  }

  private RespReply deliverLateBlock() throws IOException {
    cluster.link().send(late);
    for (int i = 0; i < late.size(); i++) cluster.link().in().reply();
    return null;
  }

  private void backUpWithSwap() throws IOException {
    Site source = site("source");
    BackupChain chain = chain(tool.to(source));
    link(source).call(WriteCommand.of(1, "SET", "k", "swapped"));
    chain.increment();
    call(source, "SWAPDB 0 1");
    call(source, "SET later written");
    chain.increment();
  }

  @Test
  void anImportRunsASwapOnceWhoseFirstTryArrivesLate() throws IOException {
    link(target).call(WriteCommand.of(1, "SET", "k", "swapped"));
    delayNextBlock();
    try (Applier applier = new Applier(cluster, "import", report::lost)) {
      applier.add(List.of(WriteCommand.of(0, "SWAPDB", 0, 1)), "1");
      applier.finish();
    }
    assertFalse(late.isEmpty());
    assertEquals(RespReply.integer(1), call(target, "EXISTS k"));
    assertEquals("", said());
  }

  @Test
  void anImportRunsAFlushAndAScriptOnce() throws IOException {
    call(target, "MSET k 5 other old");
    try (Applier applier = new Applier(cluster, "import", report::lost)) {
      applier.add(List.of(WriteCommand.of(0, "FLUSHALL")), "1");
      delayNextBlock();
      applier.add(List.of(WriteCommand.of(0, "EVAL", "return redis.call('INCR', 'k')", 0)), "2");
      applier.finish();
    }
    assertEquals("1", text(target, "GET k"));
    assertEquals(RespReply.integer(0), call(target, "EXISTS other"));
    assertEquals("", said());
  }

  @Test
  void aRestoreRunsASwapOnceWhoseFirstTryArrivesLate() throws IOException {
    backUpWithSwap();
    cluster.once("RESTORE-", () -> {
      delayNextBlock();
      return null;
    });
    restore(cluster, false);
    assertFalse(late.isEmpty());
    assertEquals(RespReply.integer(2), call(target, "EXISTS k later"));
  }

  /** Under the token of a restore, a failed command undoes its block, and so the move of the checkpoint. */
  @Test
  void aRestoreGoesOnAfterASwapThatFails() throws IOException {
    backUpWithSwap();
    cluster.once("SWAPDB", () -> {
      cluster.link().send(List.of(WriteCommand.of(0, "SWAPDB", 0, 60_000).words()));
      return cluster.link().in().reply();
    });
    restore(cluster, false);
    assertSaid("out of range");
    assertEquals("written", text(target, "GET later"));
  }
}
