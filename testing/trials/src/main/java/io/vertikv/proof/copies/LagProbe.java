package io.vertikv.proof.copies;

import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Measures a standby's lag as its readers see it: the age of the oldest acknowledged write of the primary that they cannot read. */
final class LagProbe implements AutoCloseable {
  private static final String KEY = "lag-probe";
  private static final int PERIOD_MILLIS = 50;
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  /** When each write was acknowledged. The key holds the number of writes. */
  private final List<Long> acknowledgedNanos = Collections.synchronizedList(new ArrayList<>());
  private final ClusterLink standby;
  private final Thread writer;
  private volatile IOException failure;

  LagProbe(CopiedCluster primary, CopiedCluster standby) {
    this.standby = standby.link();
    ClusterLink link = primary.link();
    writer = Thread.ofPlatform().daemon().name("lag probe").unstarted(() -> write(link));
    writer.start();
  }

  private void write(ClusterLink primary) {
    try (primary) {
      while (true) {
        primary.call("SET", KEY, acknowledgedNanos.size() + 1);
        acknowledgedNanos.add(System.nanoTime());
        ClusterLink.pause(PERIOD_MILLIS);
      }
    } catch (IOException failed) {
      failure = failed;
    }
  }

  double lagSeconds() throws IOException {
    int written = acknowledgedNanos.size();
    int applied = applied();
    return applied >= written ? 0 : CopiesReport.secondsSince(acknowledgedNanos.get(applied));
  }

  /** Blocks until the standby has a write that was sent after this call began. */
  void awaitCaughtUp() throws IOException, InterruptedException {
    int goal = acknowledgedNanos.size() + 2;
    if (!Poll.until(PATIENCE, PERIOD_MILLIS, () -> applied() >= goal))
      throw new TrialFailed("the standby does not catch up");
  }

  private int applied() throws IOException {
    if (failure instanceof IOException failed)
      throw new TrialFailed("the primary does not take the probe's writes", failed);
    return standby.call("GET", KEY) instanceof RespReply.Bulk value ? Integer.parseInt(ReplyParts.text(value)) : 0;
  }

  @Override
  public void close() throws IOException {
    writer.interrupt();
    standby.close();
  }
}
