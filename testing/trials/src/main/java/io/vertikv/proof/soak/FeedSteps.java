package io.vertikv.proof.soak;

import io.vertikv.proof.run.TrialFailed;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * A consumer of the change feed, with one lease and one position for the whole run. Each step writes a new key and then reads the feed up
 * to the present, both at the next node. The commits must come in order, and the key must be among them. For one thread at a time.
 */
final class FeedSteps implements RepeatedSteps.Step {
  private static final String LEASE = "soak-feed";
  /** Longer than any step of a clock. */
  private static final Duration LEASE_LASTS = Duration.ofDays(7);

  private final List<RedisServer> nodes;
  private TimelinePosition position;
  private long steps;

  /** Creates the lease. The nodes must be well. */
  FeedSteps(List<RedisServer> nodes) throws IOException {
    this.nodes = List.copyOf(nodes);
    try (ClusterLink link = new ClusterLink(nodes.getFirst())) {
      position = TimelinePosition
          .withoutId(ReplyParts.integer(link.call("RETENTION", "CREATE", LEASE, LEASE_LASTS.toSeconds(), "CHANGES")));
    }
  }

  /** The link repeats what a fault explains, and throws any other error. */
  @Override
  public OptionalInt run() throws IOException {
    int node = (int) (++steps % nodes.size());
    String key = "feed:" + steps;
    List<Long> timestamps = new ArrayList<>();
    List<WriteCommand> writesOfKey = new ArrayList<>();
    try (ClusterLink link = new ClusterLink(nodes.get(node))) {
      link.call("SET", key, "written");
      long afterTs = position.ts();
      position = PastReader.changes(link, position, link.now(), commit -> {
        timestamps.add(commit.ts());
        for (WriteCommand command : commit.commands())
          if (command.words().size() > 1 && command.text(1).equals(key)) writesOfKey.add(command);
      });
      String where = "node " + (node + 1) + ", between " + afterTs + " and " + position.ts() + ", ";
      if (writesOfKey.isEmpty()) throw new TrialFailed(where + "has no write of " + key);
      // The pages of a large commit share its timestamp.
      if (timestamps.getFirst() <= afterTs || !timestamps.equals(timestamps.stream().sorted().toList()))
        throw new TrialFailed(where + "has commits out of order: " + timestamps);
      link.call("RETENTION", "RENEW", LEASE, position.ts());
    }
    return OptionalInt.of(node);
  }
}
