package io.vertikv.proof.ci;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What a run takes for changed.
 *
 * @param paths of files, relative to the root
 * @param mutationLines the changed lines of the simulator's mutations
 */
record Change(String description, List<String> paths, String mutationLines) {
  static Change since(String base, Repository repository) throws IOException {
    List<String> paths = repository.filesChangedSince(base);
    return new Change("files that differ from " + base.substring(0, 9) + ": " + paths.size(), paths,
        repository.linesChangedSince(base, Catalog.MUTATIONS_FOLDER));
  }

  static Change named(List<String> names, Repository repository) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String name : names) paths.addAll(repository.filesAt(name));
    return new Change("the paths " + String.join(" ", names), paths, "");
  }
}
