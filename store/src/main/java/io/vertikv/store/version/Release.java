package io.vertikv.store.version;

import java.util.List;

/**
 * A released program. The version of this program is the property {@code revision} of the root POM, and gets its row when it is released.
 *
 * @param clusterVersion the newest that the release understands
 * @param commit from which the trials build the release; empty in the release itself, since a commit cannot contain its own id
 */
public record Release(String number, int clusterVersion, String commit) {
  /** The oldest release from which a rolling upgrade starts. */
  public static final Release FLOOR = new Release("1.0.0", Feature.FLOOR, "91150464");
  /** This release was built with the number of {@link #FLOOR}, and reports that number to its peers. */
  static final Release MISNUMBERED = new Release("1.1.0", 30, "7b69451b");
  /** The oldest comes first. */
  public static final List<Release> ALL = List.of(FLOOR, MISNUMBERED);

  /** The newest release before this program. */
  public static Release last() {
    return ALL.stream().filter(release -> !release.commit.isEmpty()).toList().getLast();
  }
}
