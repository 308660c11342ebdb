package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.ClusterSize;
import io.vertikv.proof.sim.profile.Hardware;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.txn.route.RouteConfig;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations on many or all keys while keys expire, on distant stores. */
class ExpiringScanRunTest {
  private static final long STORE = 1;
  private static final int DISTANCE_MILLIS = 20;
  private static final int KEYS = 400;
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
    assertSucceeds(commands.formatted(IntStream.range(0, KEYS).mapToObj(i -> "k" + i).collect(Collectors.joining(" "))));
  }

  private void assertSucceeds(String commands) {
    for (WireReply reply : quiet.send(STORE, List.of(commands.split(";"))).await())
      assertFalse(reply instanceof WireReply.Failure, reply::toString);
  }
}
