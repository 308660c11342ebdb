package io.vertikv.proof.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What has passed on this machine: for each check, the number of its last run and its CPU time; and the last commits whose runs
 * passed. The file is a cache, so a line that cannot be read is reported and dropped, and the check counts as never run.
 */
final class PassHistory {
  private static final String COMMIT = "commit";
  private static final int COMMITS_MAX = 100;

  /** @param cpuSeconds 0 if the check has not been measured */
  private record Pass(long run, double cpuSeconds) {}

  private final Map<CiCheck, Pass> passes = new TreeMap<>();
  private final List<String> commits = new ArrayList<>();

  static PassHistory read(Path file) throws IOException {
    PassHistory history = new PassHistory();
    if (!Files.exists(file)) return history;
    for (String line : Files.readAllLines(file)) {
      String[] fields = line.split("\t");
      if (line.matches(COMMIT + "\t\\w+")) history.commits.add(fields[1]);
      else if (line.matches("\\S+\t-?\\d{1,18}\t\\d+\\.\\d+"))
        history.passes.put(CiCheck.parse(fields[0]),
            new Pass(Long.parseLong(fields[1]), Double.parseDouble(fields[2])));
      else System.err.println("This line of " + file + " is ignored: " + line);
    }
    return history;
  }

  /** Replaces the file at once, since another checkout may read it. */
  void write(Path file) throws IOException {
    List<String> lines = new ArrayList<>();
    passes.forEach(
        (check, pass) -> lines.add(check + "\t" + pass.run() + "\t" + Math.round(pass.cpuSeconds() * 10) / 10.0));
    for (String commit : commits) lines.add(COMMIT + "\t" + commit);
    Path draft = Files.createTempFile(Files.createDirectories(file.getParent()), "history", ".tmp");
    Files.move(Files.write(draft, lines), file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** 0 if the check has never passed, and less if it has failed since. */
  long lastRun(CiCheck check) {
    return passes.containsKey(check) ? passes.get(check).run() : 0;
  }

  Optional<Double> cpuSeconds(CiCheck check) {
    return Optional.ofNullable(passes.get(check)).map(Pass::cpuSeconds).filter(seconds -> seconds > 0);
  }

  List<String> commits() { return commits; }

  /** Counts one more run, in which these checks have passed. */
  void passed(Collection<CiCheck> checks) {
    long run = 1 + passes.values().stream().mapToLong(Pass::run).reduce(0, Math::max);
    for (CiCheck check : checks) passes.put(check, new Pass(run, cpuSeconds(check).orElse(0.0)));
  }

  /** Puts the check before all others, so that a later run cannot pass by leaving the check out. */
  void failed(CiCheck check) {
    passes.put(check, new Pass(-1, cpuSeconds(check).orElse(0.0)));
  }

  /** Averages with the earlier figure, because a check's share of a build depends on what ran beside the check. */
  void measured(CiCheck check, double seconds) {
    passes.put(check, new Pass(lastRun(check), (cpuSeconds(check).orElse(seconds) + seconds) / 2));
  }

  void commitPassed(String commit) {
    commits.remove(commit);
    commits.add(commit);
    if (commits.size() > COMMITS_MAX) commits.removeFirst();
  }
}
