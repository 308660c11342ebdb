package io.vertikv.proof.sim.node;

import io.vertikv.search.naive.NaiveStorage;
import java.util.Set;
import java.util.TreeSet;

/** The files of a machine's indexes: their last commits, some of which may be damaged. */
public final class SimIndexFolder {
  private final NaiveStorage commits;
  private final Set<Long> damaged = new TreeSet<>();

  SimIndexFolder(NaiveStorage commits) { this.commits = commits; }

  public NaiveStorage commits() { return commits; }

  /** The ids of the indexes whose files are damaged. */
  Set<Long> damaged() { return damaged; }

  SimIndexFolder copy() {
    SimIndexFolder copy = new SimIndexFolder(commits.copy());
    copy.damaged.addAll(damaged);
    return copy;
  }
}
