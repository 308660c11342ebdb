package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.Program;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.store.version.Feature;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A server program that is measured: a build of VertiKV, or a peer.
 *
 * @param program the first words of its command line
 */
record Competitor(String name, List<String> program, Kind kind) {
  enum Kind {
    THIS_BUILD, OTHER_BUILD,
    /** Redis or Valkey. */
    REDIS, KVROCKS
  }

  private static final Pattern VERSION = Pattern.compile("(\\w+) server v=(\\d+\\.\\d+\\.\\d+)");
  private static final Pattern KVROCKS_VERSION = Pattern.compile("kvrocks (?:version )?(\\S+)");

  static Competitor thisBuild() {
    return new Competitor("VertiKV", Program.own(Main.class).command(List.of(), List.of()), Kind.THIS_BUILD);
  }

  /** @param launcher its bin/vertikv, which builds it here if it is a checkout */
  static Competitor otherBuild(Path launcher) throws IOException, InterruptedException {
    Competitor other = new Competitor("other build", List.of(launcher.toAbsolutePath().toString()), Kind.OTHER_BUILD);
    Executables.output(other.command(List.of("version")));
    return other;
  }

  /** Named by what it prints, because Valkey also installs itself as redis-server. */
  static Competitor peer(Path program) throws IOException, InterruptedException {
    String printed = Executables.output(List.of(program.toString(), "--version"));
    Matcher kvrocks = KVROCKS_VERSION.matcher(printed);
    if (kvrocks.lookingAt())
      return new Competitor("Kvrocks " + kvrocks.group(1), List.of(program.toString()), Kind.KVROCKS);
    Matcher version = VERSION.matcher(printed);
    if (!version.find()) throw new TrialFailed(program + " is not a Redis, Valkey or Kvrocks server");
    return new Competitor(version.group(1) + " " + version.group(2), List.of(program.toString()), Kind.REDIS);
  }

  /** The newest Redis, the newest Valkey and the first Kvrocks in these folders. */
  static List<Competitor> peersIn(List<Path> folders) throws IOException, InterruptedException {
    Map<String, Competitor> newest = new TreeMap<>();
    for (Path program : Executables.find(folders, "redis-server", "valkey-server")) {
      Competitor peer = peer(program);
      newest.merge(peer.name.split(" ")[0], peer, (a, b) -> Arrays.compare(a.version(), b.version()) < 0 ? b : a);
    }
    List<Competitor> peers = new ArrayList<>(newest.values());
    List<Path> kvrocks = Executables.find(folders, "kvrocks");
    if (!kvrocks.isEmpty()) peers.add(peer(kvrocks.getFirst()));
    return peers;
  }

  boolean isPeer() { return kind == Kind.REDIS || kind == Kind.KVROCKS; }

  /** The cluster version that a new cluster of this program is sure to reach. Another build may be an earlier release. */
  int clusterVersion() {
    return kind == Kind.THIS_BUILD ? Feature.NEWEST : Feature.FLOOR;
  }

  private int[] version() { return Stream.of(name.split("[ .]")).skip(1).mapToInt(Integer::parseInt).toArray(); }

  List<String> command(List<String> arguments) {
    List<String> command = new ArrayList<>(program);
    command.addAll(arguments);
    return command;
  }
}
