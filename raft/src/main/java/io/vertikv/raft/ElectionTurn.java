package io.vertikv.raft;

/** When a follower campaigns, relative to the other followers, if its leader is lost. It concerns only liveness. */
public enum ElectionTurn {
  /** No follower is preferred. */
  ANY,
  /** This follower is the preferred successor. */
  FIRST,
  /** Another follower is the preferred successor, and gets time to win. */
  LATER
}
