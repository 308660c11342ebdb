package io.vertikv.transfer.standby;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LoadLimits;
import io.vertikv.transfer.copy.PastReader.Commit;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.transfer.copy.WindowSize;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A standby's use of the {@link Applier}: nothing is left out, and the checkpoints are {@link FeedPosition}s. After a failure, the next call goes on
 * from the stored position. For one thread; blocks.
 */
final class AppliedFeed implements Applier.Policy, Closeable {
  /** Records whether the data is in the middle of a commit. */
  @FunctionalInterface
  interface PartialMark {
    void set(boolean partial) throws IOException;
  }

  private final StandbyNode node;
  private final long token;
  private final PartialMark mark;
  private final WindowSize size;
  /** Null: the position must be read. */
  private Applier applier;

  AppliedFeed(StandbyNode node, long token, PartialMark mark) {
    this.node = node;
    this.token = token;
    this.mark = mark;
    size = WindowSize.ofStandby(node.regions());
  }

  FeedPosition position() throws IOException {
    if (applier == null) {
      ClusterLink own = new ClusterLink(LoadLimits.lifted(node.writingAs(token)), StandbyNode.PATIENCE);
      applier = new Applier(own, FeedPosition.NAME, this, size);
    }
    return FeedPosition.parse(applier.checkpoint());
  }

  /** Applies the commits after the {@link #position}, which must not lie before the batch. */
  void apply(FeedBatch batch) throws IOException {
    long appliedTs = position().ts();
    if (appliedTs >= batch.until().ts()) return;
    try {
      for (Commit commit : batch.commits())
        if (commit.ts() > appliedTs) applier.add(commit.commands(), checkpoint(batch.until().at(commit.ts())));
      if (batch.large() == null) applier.add(List.of(), checkpoint(batch.until()));
      else add(batch.large(), checkpoint(batch.until()));
      applier.flush();
    } catch (IOException | RuntimeException failure) {
      close();
      throw failure;
    }
  }

  private void add(CommitFile commit, String checkpoint) throws IOException {
    applier.flush();
    commit.rewind();
    if (commit.bytes() > Applier.WHOLE_BYTES_MAX) {
      applier.addInParts(commit::next, commit.commands(), checkpoint);
      return;
    }
    List<WriteCommand> all = new ArrayList<>();
    while (all.size() < commit.commands()) all.add(commit.next());
    applier.add(all, checkpoint);
  }

  private String checkpoint(TimelinePosition reached) { return FeedPosition.at(reached).storable(node).toString(); }

  @Override
  public boolean isExact() { return true; }

  @Override
  public void lost(String what) throws IOException {
    throw new IOException("a command cannot be applied: " + what);
  }

  @Override
  public String within(String checkpoint, long commands) throws IOException {
    FeedPosition end = FeedPosition.parse(checkpoint);
    return new FeedPosition(end.ts() - 1, commands, end.timeline()).toString();
  }

  @Override
  public long commandsAfter(String checkpoint) throws IOException { return FeedPosition.parse(checkpoint).commands(); }

  @Override
  public void partial(boolean begins) throws IOException { mark.set(begins); }

  @Override
  public void close() throws IOException {
    Applier open = applier;
    applier = null;
    if (open != null) open.close();
  }
}
