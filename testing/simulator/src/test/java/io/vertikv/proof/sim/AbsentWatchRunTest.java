package io.vertikv.proof.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.Key;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** WATCH of a key that is absent, in a simulated cluster. Keys a and b lie in two regions. */
class AbsentWatchRunTest {
  private static final long STORE = 1;
  private static final byte[] HEADER = new Key(0, "a".getBytes(UTF_8)).header();
  private static final WireReply ABORTED = new WireReply.Nil();
  /** More than a leader keeps. */
  private static final String MANY_KEYS = IntStream.range(0, 6_000).mapToObj(i -> "{a}" + i)
      .collect(Collectors.joining(" "));

  /** Where WATCH and EXEC run. */
  enum Path {
    ONE_REGION("a", "SET {a}x 1"),
    /** The script takes too long for the region's loop, and has deleted the watched key when it leaves. */
    WORKER("a", "SET a 1;DEL a;EVAL for\ti=1,200000\tdo\tredis.call('GET',KEYS[1])end 1 {a}x"),
    WRITE_ELSEWHERE("a", "SET b 1"),
    READ_ELSEWHERE("a", "GET b"),
    WATCH_OF_TWO_REGIONS("a b", "SET {a}x 1;SET b 1"),
    ALL_REGIONS("a", "DBSIZE");

    final String keys;
    final String block;

    Path(String keys, String block) {
      this.keys = keys;
      this.block = block;
    }
  }

  /** A transaction that creates the key a, and leaves it absent. */
  enum Visit {
    ONE_REGION("MULTI;SET a 1;DEL a;EXEC"),
    WORKER("MULTI;" + Path.WORKER.block + ";EXEC"),
    TWO_REGIONS("MULTI;SET a 1;SET b 1;DEL a;EXEC"),
    OPEN("BEGIN;DEL a;SET a 1;DEL a;COMMIT"),
    SNAPSHOT("BEGIN SNAPSHOT;SET a 1;SET b 1;DEL a;COMMIT"),
    RENAMED("MULTI;HSETEX a EX 100 FIELDS 1 f v;RENAME a b;EXEC"),
    AFTER_FLUSH("MULTI;FLUSHALL;SET a 1;DEL a;EXEC"),
    DELEGATED("REPLAY copy  done 0 3 SET a 1 0 2 DEL a 0 3 SET b 1"),
    FLUSH("MULTI;SET a 1;FLUSHALL;EXEC"),
    DELETE_AND_FLUSH("MULTI;SET a 1;DEL a;FLUSHDB;EXEC");

    final String commands;

    Visit(String commands) { this.commands = commands; }
  }

  private QuietCluster quiet = new QuietCluster(4);

  @AfterEach
  void closeStores() { quiet.close(); }

  private Pipeline watch(String keys) {
    Pipeline watcher = quiet.send(STORE, List.of("WATCH " + keys));
    assertEquals(List.of(new WireReply.Text("OK")), watcher.await());
    return watcher;
  }

  private static WireReply exec(Pipeline watcher, Path path) {
    watcher.append(List.of(("MULTI;" + path.block + ";EXEC").split(";")));
    return watcher.await().getLast();
  }

  private void run(String commands) {
    for (String command : commands.split(";")) quiet.ask(STORE, command);
  }

  private void run(Visit visit) {
    for (WireReply reply : quiet.send(STORE, List.of(visit.commands.split(";"))).await())
      assertFalse(reply instanceof WireReply.Failure, reply::toString);
  }

  /** A flush empties the cache of each region, also if it is of another database. */
  private void forgetRows() {
    for (WireReply reply : quiet.send(STORE, List.of("SELECT 1", "SET a 1", "FLUSHDB")).await())
      assertFalse(reply instanceof WireReply.Failure, reply::toString);
  }

  private void changeLeader() {
    SimReplica old = quiet.leaderOf(HEADER);
    long next = old.store().id() % QuietCluster.STORES + 1;
    old.group().transferLeader(old.group().addresses().peerOn(next, old.group().membership()));
    quiet.pass(1_000);
    assertEquals(next, quiet.leaderOf(HEADER).store().id());
  }

  @ParameterizedTest
  @EnumSource
  void aKeyThatCameAndWentAbortsTheBlockAlthoughItsRowIsForgotten(Path path) {
    Pipeline watcher = watch(path.keys);
    run("SET a 1;DEL a");
    forgetRows();
    assertEquals(ABORTED, exec(watcher, path));
  }

  @ParameterizedTest
  @EnumSource
  void otherKeysThatComeAndGoDoNotAbortTheBlock(Path path) {
    run("SET a 1;DEL a");
    Pipeline watcher = watch(path.keys);
    run("SET {a}1 1;DEL {a}1;MSET {a}2 1 {b}2 1;DEL {a}2 {b}2;DEL a;FLUSHALL");
    forgetRows();
    assertInstanceOf(WireReply.Items.class, exec(watcher, path));
  }

  @Test
  void ofBlocksThatAllMakeAndDeleteTheWatchedKeyAtOnceExactlyOneRuns() {
    for (int round = 1; round <= 5; round++) {
      List<Pipeline> watchers = IntStream.range(0, 12)
          .mapToObj(i -> quiet.send(1 + i % QuietCluster.STORES, List.of("WATCH a c"))).toList();
      watchers.forEach(Pipeline::await);
      for (Pipeline watcher : watchers) watcher.append(List.of("MULTI", "SET a 1", "INCR b", "DEL a", "EXEC"));
      assertEquals(11, watchers.stream().filter(watcher -> watcher.await().getLast().equals(ABORTED)).count());
      assertEquals(new WireReply.Text(Integer.toString(round)), quiet.ask(STORE, "GET b"));
    }
  }

  @Test
  void aNewLeaderAbortsTheBlock() {
    Pipeline watcher = watch("a");
    run("SET a 1;DEL a");
    changeLeader();
    assertEquals(ABORTED, exec(watcher, Path.ONE_REGION));
    assertInstanceOf(WireReply.Items.class, exec(watch("a"), Path.ONE_REGION));
  }

  @Test
  void aKeyThatCameAndWasFlushedAbortsTheBlock() {
    Pipeline watcher = watch("a");
    run("SET a 1;FLUSHALL");
    assertEquals(ABORTED, exec(watcher, Path.ONE_REGION));
  }

  @ParameterizedTest
  @EnumSource
  void aKeyThatCameAndWentWithinOneTransactionAbortsTheBlock(Visit visit) {
    Pipeline watcher = watch("a");
    run(visit);
    assertEquals(ABORTED, exec(watcher, Path.ONE_REGION));
  }

  @ParameterizedTest
  @EnumSource
  void anExpiredKeyThatCameAndWentWithinOneTransactionAbortsTheBlock(Visit visit) {
    run("SET a 1 PX 1");
    quiet.pass(2);
    Pipeline watcher = watch("a");
    run(visit);
    assertEquals(ABORTED, exec(watcher, Path.ONE_REGION));
  }

  @Test
  void aKeyThatCameAndWentBehindARolledBackSavepointDoesNotAbortTheBlock() {
    Pipeline watcher = watch("a");
    quiet.send(STORE, List.of("BEGIN;SET b 1;SAVEPOINT s;SET a 1;DEL a;ROLLBACK TO s;COMMIT".split(";"))).await();
    assertEquals(new WireReply.Text("1"), quiet.ask(STORE, "GET b"));
    assertInstanceOf(WireReply.Items.class, exec(watcher, Path.ONE_REGION));
  }

  @Test
  void aKeyThatOneBlockHasMadeAndFlushedInTheOnlyRegionAbortsTheBlock() {
    quiet.close();
    quiet = new QuietCluster(1);
    Pipeline watcher = watch("a");
    run(Visit.FLUSH);
    assertEquals(ABORTED, exec(watcher, Path.ONE_REGION));
  }

  @Test
  void keysThatABlockWritesAroundAFlushEndAsItHasLeftThem() {
    run("MSET a 0 b 0 c 0");
    quiet.send(STORE, List.of("MULTI;MSET a 1 b 1;SELECT 1;SET c 1;FLUSHDB;SELECT 0;DEL a;EXEC".split(";"))).await();
    assertEquals(new WireReply.Items(List.of(new WireReply.Nil(), new WireReply.Text("1"), new WireReply.Text("0"))),
        quiet.ask(STORE, "MGET a b c"));
    quiet.send(STORE, List.of("MULTI;MSET a 2 b 2 c 2;FLUSHALL;SET b 3;EXEC".split(";"))).await();
    assertEquals(new WireReply.Items(List.of(new WireReply.Nil(), new WireReply.Text("3"), new WireReply.Nil())),
        quiet.ask(STORE, "MGET a b c"));
  }

  @ParameterizedTest
  @EnumSource(names = {"WORKER", "TWO_REGIONS", "DELEGATED"})
  void aForgottenKeyThatCameAndWentWithinOneTransactionAbortsTheBlock(Visit visit) {
    Pipeline watcher = watch("a");
    watch(MANY_KEYS);
    run(visit);
    assertEquals(ABORTED, exec(watcher, Path.ONE_REGION));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExpiredKeyMayBeRemovedButMayNotComeAndGo(boolean comesAndGoes) {
    run("SET a 1 PX 1");
    quiet.pass(2);
    Pipeline watcher = watch("a");
    quiet.pass(2_000);
    if (comesAndGoes) run("SET a 1;DEL a");
    assertEquals(comesAndGoes, exec(watcher, Path.ONE_REGION).equals(ABORTED));
  }

  @Test
  void aWatchOfMoreKeysThanALeaderKeepsMissesNone() {
    String keys = MANY_KEYS + " b";
    assertInstanceOf(WireReply.Items.class, exec(watch(keys), Path.ONE_REGION));
    Pipeline watcher = watch(keys);
    run("SET {a}0 1;DEL {a}0");
    forgetRows();
    assertEquals(ABORTED, exec(watcher, Path.ONE_REGION));
  }
}
