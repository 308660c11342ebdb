package io.vertikv.placement.operator;

import io.vertikv.store.bytes.Bytes;
import java.util.List;

/** What is wanted of a region. How to get there safely is {@link OperatorBuilder}'s knowledge. */
public sealed interface OperatorGoal {
  /** For people. */
  default String text() {
    return switch (this) {
      case AddReplica add -> "Add a " + (add.voter() ? "replica" : "learner") + " on store " + add.store();
      case ReplaceReplica move ->
        "Move the replica from store " + move.fromStore() + " to store " + move.toStore();
      case RemoveReplica remove -> "Remove the replica on store " + remove.store();
      case PromoteReplica promote -> "Let the learner on store " + promote.store() + " vote";
      case MoveLeader move -> "Move the leader to store " + move.toStore();
      case FinishJoint _ -> "Finish a change of members";
      case SplitRegion split -> "Split into " + split.pieces() + " regions";
      case MergeInto merge -> "Merge with region " + merge.target();
    };
  }

  record AddReplica(long store, boolean voter) implements OperatorGoal {}

  /** @param leaderFollows when the replica leads, the new one shall lead after it; otherwise any other voter may */
  record ReplaceReplica(long fromStore, long toStore, boolean leaderFollows) implements OperatorGoal {}

  record RemoveReplica(long store) implements OperatorGoal {}

  /** A learner is to vote. */
  record PromoteReplica(long store) implements OperatorGoal {}

  record MoveLeader(long toStore) implements OperatorGoal {}

  /** A joint phase that nobody has ended. */
  record FinishJoint() implements OperatorGoal {}

  /** @param keys where, or empty: into so many pieces, where the leader sees fit */
  record SplitRegion(SplitBy by, List<Bytes> keys, int pieces) implements OperatorGoal {
    public static final int PIECES_MAX = 10;

    public SplitRegion {
      keys = List.copyOf(keys);
      if (pieces < 2 || pieces > PIECES_MAX || !keys.isEmpty() && keys.size() != pieces - 1) {
        throw new IllegalArgumentException("a split into " + pieces + " at " + keys.size() + " keys");
      }
    }

    public static SplitRegion at(SplitBy by, List<Bytes> keys) { return new SplitRegion(by, keys, keys.size() + 1); }
  }

  /** The region's replicas move to the stores of its neighbour's. Then the right one of the two ends in the left one. */
  record MergeInto(long target) implements OperatorGoal {}
}
