package io.vertikv.resp.session.stats;

import io.vertikv.resp.table.BoundCommands;
import io.vertikv.store.admission.AdmissionWaits;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * What INFO says about clients and commands, summed over all loops.
 *
 * @param changes commands that have changed data since the process has started
 */
public record Statistics(long connectedClients, long connectionsReceived, long connectionsRejected, long commands,
    long changes, Traffic traffic, Lookups lookups, long errorReplies, long protocolErrors, long outputLimitCloses,
    Rates rates, Admission admission,
    List<CommandStatistics> byCommand, Map<String, Long> byErrorCode) {
  /** Stands for a TRYAGAIN that an index's build has caused. No error has this code, since a code is one word. */
  static final String BUILD_CODE = "TRYAGAIN build";
  private static final String TRY_AGAIN_CODE = "TRYAGAIN";
  private static final String UNKNOWN_CODE = "UNKNOWN";

  /** The connections that wait for admission, the waits that have ended, and their time. */
  public record Admission(long waiting, long waits, long waitNanos) {}

  /** Of all sockets: how often they were read and written, and how much. */
  public record Traffic(long reads, long inputBytes, long writes, long outputBytes) {}

  /** Keys that reading commands found, and did not find; keys that have expired and are gone. */
  public record Lookups(long hits, long misses, long expiredKeys) {}

  /** The last whole second. */
  public record Rates(long commands, long inputBytes, long outputBytes) {}

  /** One line of INFO commandstats; only commands that were called or refused. Name as {@code client|list}. */
  public record CommandStatistics(String name, long calls, long nanos, long rejected, long failed) {
    public long micros() { return nanos / 1000; }
  }

  /** The errors by the first word of their text, as INFO and the metrics list them. */
  public Map<String, Long> byErrorPrefix() {
    Map<String, Long> counts = new TreeMap<>(byErrorCode);
    if (counts.remove(BUILD_CODE) instanceof Long ofBuilds) counts.merge(TRY_AGAIN_CODE, ofBuilds, Long::sum);
    return counts;
  }

  /** By code, the errors that alerts and findings take for an outage. */
  public Map<String, Long> outageErrors() {
    return new TreeMap<>(Map.of(TRY_AGAIN_CODE, byErrorCode.getOrDefault(TRY_AGAIN_CODE, 0L), UNKNOWN_CODE,
        byErrorCode.getOrDefault(UNKNOWN_CODE, 0L)));
  }

  /** The queries whose wait for the build of an index has timed out. */
  public long buildErrors() {
    return byErrorCode.getOrDefault(BUILD_CODE, 0L);
  }

  public static Statistics of(BoundCommands routes, List<LoopStatistics> loops, long connected, long refused,
      long sweptKeys, AdmissionWaits waits) {
    Map<String, Long> codes = new TreeMap<>();
    for (LoopStatistics loop : loops)
      loop.errorCodes().forEach((code, count) -> codes.merge(code, count[0], Long::sum));
    List<CommandStatistics> commands = IntStream.range(0, routes.count())
        .mapToObj(i -> new CommandStatistics(routes.at(i).name, sum(loops, loop -> loop.calls[i]),
            sum(loops, loop -> loop.nanos[i]), sum(loops, loop -> loop.rejected[i]),
            sum(loops, loop -> loop.failed[i])))
        .filter(command -> command.calls + command.rejected + command.failed != 0).toList();
    Traffic traffic = new Traffic(sum(loops, loop -> loop.reads), sum(loops, loop -> loop.inputBytes),
        sum(loops, loop -> loop.writes), sum(loops, loop -> loop.outputBytes));
    Lookups lookups = new Lookups(sum(loops, loop -> loop.hits), sum(loops, loop -> loop.misses),
        sum(loops, loop -> loop.expiredKeys) + sweptKeys);
    Rates rates = new Rates(sum(loops, loop -> loop.commandsPerSecond), sum(loops, loop -> loop.inputBytesPerSecond),
        sum(loops, loop -> loop.outputBytesPerSecond));
    Admission admission = new Admission(waits.waiting(), waits.ended(), waits.nanos());
    return new Statistics(connected, sum(loops, loop -> loop.connections), refused, sum(loops, loop -> loop.commands),
        sum(loops, loop -> loop.changes), traffic, lookups, sum(loops, loop -> loop.errors),
        sum(loops, loop -> loop.protocolErrors), sum(loops, loop -> loop.outputLimitCloses), rates, admission,
        commands, codes);
  }

  private static long sum(List<LoopStatistics> loops, ToLongFunction<LoopStatistics> counter) {
    long sum = 0;
    for (LoopStatistics loop : loops) sum += counter.applyAsLong(loop);
    return sum;
  }
}
