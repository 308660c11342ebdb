package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.generate.CommandLines;
import io.vertikv.proof.generate.IsolatedCommands;
import io.vertikv.proof.generate.TestCommand;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.search.command.SearchCommands;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the simulator against the command table: a new command is simulated, or is named here with a reason. */
class SimulatedCommandsTest {
  private static final int DRAWS_MAX = 100_000;
  /** Sent by other workloads than that of generated commands. {@code FixedSeedsTest} checks that they succeed in its seeds. */
  static final List<String> OF_OTHER_WORKLOADS = names(
      """
          ACL AUTH BEGIN CHANGES COMMIT CONFIG DBSIZE FCALL FLUSHDB FUNCTION HELLO INFO PSUBSCRIBE PUBLISH RAW.LOCK RELEASE REPLAY
          RESTORE-KEYS RETENTION ROLLBACK SAVEPOINT SNAPSHOT SPUBLISH SSUBSCRIBE STANDBY SUBSCRIBE SWAPDB WAITAOF WATCH
          FT.AGGREGATE FT.ALIASADD FT.ALIASDEL FT.ALIASUPDATE FT.ALTER FT.CREATE FT.DROP FT.DROPINDEX FT.INFO FT.SEARCH FT._LIST
          FT._ALIASADDIFNX FT._ALIASDELIFX FT._ALTERIFNX FT._CREATEIFNX FT._DROPINDEXIFX
          TS.MGET TS.MRANGE TS.MREVRANGE TS.QUERYINDEX""");
  private static final Map<String, List<String>> NOT_SIMULATED = Map.of(
      "they report or change the process, its sockets or its files, which a simulated store lacks", names("""
          ASKING BGSAVE CLUSTER COMMAND DEBUG LASTSAVE LATENCY LOLWUT MEMORY MODULE PLACEMENT RAW.LEADS ROLE SAVE
          SENTINEL SHUTDOWN SLOWLOG TIME WAIT"""),
      "they need a connection to a Redis", names("MIGRATE PSYNC REPLCONF REPLICAOF SLAVEOF SYNC"),
      "it would delete the keys of all workloads; FLUSHDB takes the same path", names("FLUSHALL"),
      "they bypass the transactions of TiKV's workload", names("TIKV.DEL TIKV.DELRANGE TIKV.ROW TIKV.SCAN TIKV.SET"),
      "they reach the stores as FT.SEARCH does", names("FT.HYBRID FT.TAGVALS"),
      "only the runs with a second copy send it, and those do not list their commands", names("JOB"),
      "only the copy of WholeCopy gets it, which has no faults", names("RESTORE-PART"),
      "only loads beside clients send it, and LateWritesTest plays those", names("WRITE-DEADLINE"),
      "no workload has a check for them yet", names("""
          ALLOW-LONG-ARGUMENTS ALLOW-OOM EVALSHA EVALSHA_RO FCALL_RO FT.CURSOR FT._DEFINITIONS LOCK MONITOR PUBSUB
          PUNSUBSCRIBE QUIT RESET SCRIPT SQL.LOGIN SQL.SESSION SQL.USERS SUNSUBSCRIBE UNSUBSCRIBE"""));

  private final CommandLines table = new CommandLines();

  private static List<String> names(String text) { return List.of(text.split("\\s+")); }

  static String container(String name) { return name.split("\\|", -1)[0]; }

  @Test
  void everyCommandIsSimulatedOrNamedWithAReason() {
    List<String> named = new ArrayList<>(OF_OTHER_WORKLOADS);
    IsolatedCommands.names().stream().map(SimulatedCommandsTest::container).distinct().forEach(named::add);
    Collections.addAll(named, "MULTI", "EXEC", "DISCARD");
    List<String> all = Stream.concat(table.all().stream().map(line -> container(line.name())),
        SearchCommands.TABLE.stream().map(CommandSpec::name)).distinct().sorted().toList();
    System.out.printf("the simulator sends %d of %d commands%n", named.size(), all.size());
    NOT_SIMULATED.values().forEach(named::addAll);
    assertEquals(List.of(), all.stream().filter(name -> !named.remove(name)).toList(), "neither simulated nor named");
    assertEquals(List.of(), named, "named twice, or not in the table");
  }

  @Test
  void theGeneratorDrawsAllThatItNames() {
    Set<String> missing = new TreeSet<>(IsolatedCommands.names());
    IsolatedCommands commands = new IsolatedCommands(1, List.of(0, 1, 2), true);
    for (int i = 0; i < DRAWS_MAX && !missing.isEmpty(); i++)
      for (TestCommand command : commands.next()) missing.remove(table.nameOf(command));
    assertEquals(Set.of(), missing);
  }
}
