package io.vertikv.proof.ci;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What git knows of a checkout. */
record Repository(Path root) {
  /** One sitting of work, which is taken for the change if nothing tells where the change began. */
  private static final Duration SITTING = Duration.ofHours(4);
  private static final int COMMITS_SEARCHED_MAX = 1_000;
  /** A constant of an enum with a short body lies within this many lines of a change in the body. */
  private static final int CONTEXT_LINES = 6;

  String head() throws IOException { return output("rev-parse", "HEAD").strip(); }

  String commit(String name) throws IOException {
    return tryOutput("rev-parse", "--quiet", "--verify", "--end-of-options", name + "^{commit}")
        .orElseThrow(() -> new SelectionRefused(name + " is not a commit")).strip();
  }

  Optional<String> mergeBase(String branch) throws IOException {
    return tryOutput("merge-base", "HEAD", branch).map(String::strip);
  }

  /** The newest commit that needs no check: one that has passed here, or one on which this checkout builds in origin's main. */
  String lastChecked(Collection<String> passed) throws IOException {
    String head = head();
    List<String> checked = new ArrayList<>(passed);
    // A fresh clone is at origin's main, which says nothing about the commit.
    mergeBase("origin/main").filter(shared -> !shared.equals(head)).ifPresent(checked::add);
    List<String> commits = output("rev-list", "--first-parent", "--max-count=" + COMMITS_SEARCHED_MAX, head).lines()
        .toList();
    Optional<String> newest = commits.stream().filter(checked::contains).findFirst();
    if (newest.isPresent()) return newest.get();
    long began = Long.parseLong(output("log", "-1", "--format=%ct", head).strip()) - SITTING.toSeconds();
    return output("rev-list", "--first-parent", "--max-count=1", "--min-age=" + began, head).lines().findFirst()
        .orElse(commits.getLast());
  }

  /** Includes the files that are not committed, and those that are deleted. */
  List<String> filesChangedSince(String base) throws IOException {
    return names(output("diff", "-z", "--name-only", "--no-renames", base, "--")
        + output("ls-files", "-z", "--others", "--exclude-standard"));
  }

  /** The file with this path, or the files in this folder. */
  List<String> filesAt(String path) throws IOException {
    List<String> files = names(output("ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", path));
    if (files.isEmpty()) throw new SelectionRefused(path + " does not exist in " + root);
    return files;
  }

  private static List<String> names(String names) {
    return Stream.of(names.split("\0")).filter(name -> !name.isEmpty()).toList();
  }

  /** The changed lines of a folder, with the lines around them. */
  String linesChangedSince(String base, String folder) throws IOException {
    return output("diff", "--no-color", "--no-ext-diff", "--unified=" + CONTEXT_LINES, base, "--", folder);
  }

  private String output(String... words) throws IOException {
    return tryOutput(words)
        .orElseThrow(() -> new SelectionRefused("git " + String.join(" ", words) + " failed in " + root));
  }

  private Optional<String> tryOutput(String... words) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(words)).toList())
        .directory(root.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
    // Under a git hook these name the hook's repository, whatever the folder is.
    builder.environment().keySet().removeAll(List.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
    Process git = builder.start();
    String printed = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      return git.waitFor() == 0 ? Optional.of(printed) : Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("while git ran");
    }
  }
}
