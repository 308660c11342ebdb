package io.vertikv.proof.benchmark;

import io.vertikv.proof.benchmark.BenchmarkLoad.Speed;
import io.vertikv.proof.run.Median;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Measures servers that all run at once, in short turns. The machine's speed changes within minutes, so only turns that follow each other
 * are compared, and their order is reversed in each round. All methods block.
 */
final class PairedTurns {
  /** @param cpuMicros of all processes for each request, with the work that the turn has left behind */
  record Turn(Speed speed, double cpuMicros, double busiestProcessMicros) {}

  private record Side(Contender server, SequencedMap<String, BenchmarkLoad> loads, double warmUpSeconds,
      SustainedTurns sender, Map<String, List<Turn>> taken) {}

  /** Java's compilers may work for much longer, and the pause would then separate the turns of a pair. */
  private static final int IDLE_SECONDS_MAX = 1;
  private static final double NANOS_PER_MICRO = 1e3;

  private final BenchmarkSettings settings;
  private final BenchmarkTurns turns;
  private final List<Side> sides = new ArrayList<>();
  /** The CPU time of the servers while it was their turn, and while it was another one's. */
  private long ownNanos;
  private long waitingNanos;

  PairedTurns(BenchmarkSettings settings, BenchmarkTurns turns) {
    this.settings = settings;
    this.turns = turns;
  }

  /**
   * Adds a server. The first is this build.
   *
   * @param loads by their titles, which are the same for all servers
   */
  void add(Contender server, SequencedMap<String, BenchmarkLoad> loads, double warmUpSeconds) {
    sides.add(new Side(server, loads, warmUpSeconds, new SustainedTurns(settings, turns, server), new HashMap<>()));
  }

  /** @param setting completes the loads' titles in the log of turns */
  void measure(String setting) throws IOException, InterruptedException {
    warmUp();
    List<String> titles = titles();
    for (int round = 0; round < settings.pairs(); round++) {
      for (int load = 0; load < titles.size(); load++) {
        String title = titles.get(load);
        for (Side side : order(sides, round + load)) {
          Turn turn = take(side, side.loads.get(title));
          side.taken.computeIfAbsent(title, _ -> new ArrayList<>()).add(turn);
          turns.log(title + ", " + setting, side.server, round, new BenchmarkTurns.Turn(turn.speed, turn.cpuMicros));
        }
      }
    }
  }

  /** The last of three is the peer. It always comes first, so that each build follows it equally often. */
  static <T> List<T> order(List<T> sides, int round) {
    List<T> pair = sides.subList(0, Math.min(2, sides.size()));
    List<T> order = new ArrayList<>(sides.subList(pair.size(), sides.size()));
    order.addAll(round % 2 == 0 ? pair.reversed() : pair);
    return order;
  }

  /** The servers alternate here too. Otherwise the first would have its code compiled at leisure, and at the others' cost. */
  private void warmUp() throws IOException, InterruptedException {
    double[] secondsLeft = sides.stream().mapToDouble(Side::warmUpSeconds).toArray();
    while (IntStream.range(0, sides.size()).anyMatch(i -> secondsLeft[i] > 0)) {
      for (int i = 0; i < sides.size(); i++) {
        for (BenchmarkLoad load : sides.get(i).loads.values()) {
          double seconds = Math.min(settings.turnSeconds(), secondsLeft[i]);
          if (seconds > 0) secondsLeft[i] -= sides.get(i).sender.send(load, seconds).seconds();
        }
      }
    }
    for (Side side : sides) side.server.awaitIdle(IDLE_SECONDS_MAX);
  }

  private Turn take(Side side, BenchmarkLoad load) throws IOException, InterruptedException {
    long[] before = side.server.cpuNanosByProcess();
    long othersBefore = cpuNanosOfAllBut(side);
    long requests = 0;
    SustainedTurns.Sent sent;
    // A short run only finds the rate. The next one has at least twice as many requests.
    do {
      sent = side.sender.send(load, settings.turnSeconds());
      requests += sent.requests();
    } while (sent.seconds() < settings.turnSeconds() / 2);
    waitingNanos += cpuNanosOfAllBut(side) - othersBefore;
    side.server.awaitIdle(IDLE_SECONDS_MAX);
    long[] after = side.server.cpuNanosByProcess();
    ownNanos += LongStream.of(after).sum() - LongStream.of(before).sum();
    return turn(sent.turn().speed(), requests, before, after);
  }

  /** From the CPU time of each process before and after the requests. */
  static Turn turn(Speed speed, long requests, long[] nanosBefore, long[] nanosAfter) {
    long[] used = IntStream.range(0, nanosBefore.length).mapToLong(i -> nanosAfter[i] - nanosBefore[i]).toArray();
    return new Turn(speed, LongStream.of(used).sum() / NANOS_PER_MICRO / requests,
        LongStream.of(used).max().orElseThrow() / NANOS_PER_MICRO / requests);
  }

  private long cpuNanosOfAllBut(Side side) {
    return sides.stream().filter(other -> other != side).mapToLong(other -> other.server.cpuNanos()).sum();
  }

  List<String> titles() { return List.copyOf(sides.getFirst().loads.keySet()); }

  /** One for each server, in the order in which they were added. */
  List<Figure> figures(String title, ToDoubleFunction<Turn> value) {
    return sides.stream().map(side -> {
      List<Turn> taken = side.taken.get(title);
      return Figure.ofRounds(side.server.name(), taken.stream().mapToDouble(value).boxed().toList(),
          Median.of(taken.stream().mapToDouble(Turn::cpuMicros)));
    }).toList();
  }

  /** The share of the servers' CPU time that they have used during the turns of others. */
  double waitingShare() {
    return (double) waitingNanos / Math.max(1, waitingNanos + ownNanos);
  }
}
