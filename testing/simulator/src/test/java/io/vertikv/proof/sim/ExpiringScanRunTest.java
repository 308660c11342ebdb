package io.vertikv.proof.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.proof.sim.profile.Hardware;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.Key;
import io.vertikv.txn.route.RouteConfig;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations over several regions while keys expire, on distant stores. */
class ExpiringScanRunTest {
  private static final long STORE = 1;
  private static final int DISTANCE_MILLIS = 20;
  private static final int KEYS = 400;
  private static final byte[] HOT = new Key(0, "a".getBytes(UTF_8)).header();
  /** Takes seconds, since it reads one key after the other. */
  private static final String SLOW_READS = "for\ti=1,200\tdo\tredis.call('GET','slow'..i)end\t";

  private final QuietCluster quiet = new QuietCluster(new ClusterSize(QuietCluster.STORES, 4), DISTANCE_MILLIS,
      RouteConfig.defaults(), Mutation.NONE, Hardware.UNLIMITED);

  @AfterEach
  void closeStores() { quiet.close(); }

  @ParameterizedTest
  @ValueSource(strings = {"SET a 1 PX 2000", "HSETEX a PX 2000 FIELDS 1 f v"})
  void aScriptDoesNotTakeEffectAfterTheExpiryOfAKeyThatItHasListed(String create) {
    quiet.ask(STORE, create);
    Pipeline script = quiet.send(STORE,
        List.of("EVAL local\tn=#redis.call('KEYS','a')" + SLOW_READS + "redis.call('SET','b',n)return\tn 0"));
    quiet.pass(2_100);
    assertEquals(0, WireReply.number(quiet.ask(STORE, "EXISTS a")));
    assertInstanceOf(WireReply.Nil.class, quiet.ask(STORE, "GET b"));
    assertEquals(0, WireReply.number(script.await().getFirst()));
  }

  @Test
  void aBlockMayListAKeyToWhichItHasGivenAShortTtl() {
    quiet.ask(STORE, "SET a 1");
    assertSucceeds("MULTI;PEXPIRE a 1;HSETEX b PX 1 FIELDS 1 f v;KEYS *;EXEC");
  }

  @ParameterizedTest
  @ValueSource(strings = {"MGET %s", "DEL %s", "MULTI;KEYS *;SCAN 0;DBSIZE;EXEC", "MULTI;KEYS *;DBSIZE;SET b 1;EXEC",
      "EVAL local\tn=#redis.call('KEYS','*')" + SLOW_READS + "return\tn 0"})
  void workGoesOnWhileKeysExpireAllTheTime(String commands) {
    quiet.send(STORE, IntStream.range(0, KEYS).mapToObj(i -> "SET k" + i + " 1 PX " + (1 + 25 * i)).toList()).await();
    assertSucceeds(
        commands.formatted(IntStream.range(0, KEYS).mapToObj(i -> "k" + i).collect(Collectors.joining(" "))));
  }

  /** The first sets the TTL when its window begins, and the second renews it with each call. Keys a and b lie in two regions. */
  @ParameterizedTest
  @ValueSource(strings = {"n==1", "true"})
  void aRateLimiterGoesOnWithAWindowAsShortAsACommit(String setsTtl) {
    String script = "EVAL local\tn=redis.call('INCR','a')if\t" + setsTtl
        + "\tthen\tredis.call('PEXPIRE','a',30)end\treturn\tredis.call('INCR','b') 2 a b";
    int rounds = 10;
    for (int round = 0; round < rounds; round++) {
      IntStream.rangeClosed(1, QuietCluster.STORES).mapToObj(store -> quiet.send(store, List.of(script))).toList()
          .forEach(sent -> assertSucceeds(sent));
    }
    assertEquals(new WireReply.Text(String.valueOf(rounds * QuietCluster.STORES)), quiet.ask(STORE, "GET b"));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 25, 40, 70})
  void aBlockGoesOnBesideAHotKeyWhoseTtlIsRenewed(int ttlMillis) {
    for (int store = 1; store <= QuietCluster.STORES; store++) {
      Pipeline renewer = quiet.send(quiet.leaderOf(HOT).store().id(), List.of());
      Pipeline block = quiet.send(store, List.of("MULTI", "GET a", "INCR b", "EXEC"));
      while (!block.isAnswered()) {
        if (renewer.isAnswered()) renewer.append(List.of("SET a 1 PX " + ttlMillis));
        quiet.pass(5);
      }
      assertSucceeds(block);
    }
  }

  private void assertSucceeds(String commands) { assertSucceeds(quiet.send(STORE, List.of(commands.split(";")))); }

  private static void assertSucceeds(Pipeline sent) {
    for (WireReply reply : sent.await()) assertFalse(reply instanceof WireReply.Failure, reply::toString);
  }
}
