package io.vertikv.proof.differential;

import io.vertikv.proof.generate.CommandLines;
import io.vertikv.proof.generate.TestCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Plays rounds on all servers at the same time. The first one is what the others are compared with. */
public final class Match {
  /** Where two servers differ. */
  public record Difference(Server one, Server other, Comparison.Different verdict) {
    /** A client waits, perhaps for a lock whose COMMIT was left out: not to be taken for wrong replies. */
    public boolean isSilence() {
      return verdict.one().isNothing() || verdict.other().isNothing();
    }

    @Override
    public String toString() {
      return "%s%n  %-14s %s%n  %-14s %s".formatted(verdict.request(), one.name(), verdict.one().shown(), other.name(),
          verdict.other().shown());
    }
  }

  /** @param refused with these words, by those that did not play to the end */
  public record Result(Optional<Difference> difference, List<String> refused) {}

  private final List<Server> servers;
  private final CommandLines commands;

  public Match(List<Server> servers, CommandLines commands) {
    this.servers = List.copyOf(servers);
    this.commands = commands;
  }

  public boolean hasRedis() { return servers.stream().anyMatch(Server::redis); }

  /** Whether the server that the others are compared with has a command. */
  public boolean firstKnows(String command, int patienceMillis) throws IOException {
    try (ServerClients clients = new ServerClients(servers.getFirst(), patienceMillis)) {
      Pipeline question = new Pipeline(0, List.of(TestCommand.of("COMMAND", "DOCS", command)), 1, false, "");
      return !clients.send(question).getFirst().items().isEmpty();
    }
  }

  public Result play(Round round, int patienceMillis) {
    List<Server> playing = servers.stream().filter(each -> !round.ours() || !each.redis()).toList();
    List<CompletableFuture<Transcript>> played = playing.stream()
        .map(server -> CompletableFuture.supplyAsync(() -> play(round, server, patienceMillis),
            task -> Thread.ofPlatform().daemon().name("clients of " + server.name()).start(task)))
        .toList();
    List<Transcript> transcripts = comparable(round, playing,
        played.stream().map(CompletableFuture::join).toList(), patienceMillis);
    List<String> refused = new ArrayList<>();
    for (int i = 1; i < playing.size(); i++) {
      switch (TranscriptComparer.compare(transcripts.getFirst(), transcripts.get(i), commands)) {
        case Comparison.Same _ -> {}
        case Comparison.Refused(String word) -> refused.add(word);
        case Comparison.Different different -> {
          return new Result(Optional.of(new Difference(playing.getFirst(), playing.get(i), different)), refused);
        }
      }
    }
    return new Result(Optional.empty(), refused);
  }

  /** Redis, which refuses no long replies, plays once more where others have refused some. */
  private static List<Transcript> comparable(Round round, List<Server> playing, List<Transcript> played,
      int patienceMillis) {
    if (!playing.getFirst().redis()) return played;
    List<Transcript> all = new ArrayList<>(played.stream().map(LongReplies::leftOut).toList());
    if (all.get(1) != played.get(1))
      all.set(0, play(round.with(all.get(1).ofClients()), playing.getFirst(), patienceMillis));
    return all;
  }

  private static Transcript play(Round round, Server server, int patienceMillis) {
    try (ServerClients contender = new ServerClients(server, patienceMillis)) {
      return Transcript.of(round, contender);
    } catch (IOException failed) {
      throw new UncheckedIOException(server.name() + " takes no connection", failed);
    }
  }
}
