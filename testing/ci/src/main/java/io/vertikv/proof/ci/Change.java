package io.vertikv.proof.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What a run takes for changed.
 *
 * @param paths relative to the root; a folder ends with a slash
 * @param mutationLines the changed lines of the simulator's mutations
 */
record Change(String description, List<String> paths, String mutationLines) {
  static Change since(String base, Repository repository) throws IOException {
    List<String> paths = repository.filesChangedSince(base);
    return new Change("files that differ from " + base.substring(0, 9) + ": " + paths.size(), paths,
        repository.linesChangedSince(base, Catalog.MUTATIONS_FOLDER));
  }

  static Change named(List<String> names, Path root) {
    return new Change("the paths " + String.join(" ", names), names.stream().map(name -> {
      Path path = root.resolve(name).normalize();
      if (!Files.exists(path)) throw new SelectionRefused(name + " does not exist in " + root);
      return root.relativize(path) + (Files.isDirectory(path) ? "/" : "");
    }).toList(), "");
  }
}
