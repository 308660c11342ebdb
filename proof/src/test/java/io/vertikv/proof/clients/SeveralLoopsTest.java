package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.script.TcpTarget;
import io.vertikv.tools.ctl.CtlCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.params.SetParams;

/** A single node whose eight regions run on four threads. The simulator has one thread, and no single node. */
@Tag("slow")
@Timeout(180)
class SeveralLoopsTest {
  private static final int LOOPS = 4;
  private static final int REGIONS = 8;
  private static final int CLIENTS = 6;
  private static final int KEYS = 24;
  private static final int ANSWER_MILLIS = 60_000;

  private static RunningNode node;

  @BeforeAll
  static void start() {
    node = RunningNode.start(Map.of("server.event-loops", Integer.toString(LOOPS)));
    assertEquals(0, new CommandLine(new CtlCommand()).execute("split", "--even", Integer.toString(REGIONS), "--admin",
        node.host() + ":" + node.adminPort()));
  }

  @AfterAll
  static void stop() { node.close(); }

  private static Jedis connect() { return new Jedis(node.host(), node.port(), ANSWER_MILLIS); }

  private static String[] keys(String prefix) {
    return IntStream.range(0, KEYS).mapToObj(i -> prefix + i).toArray(String[]::new);
  }

  /** Runs the work on several connections at once, and passes on what it throws. */
  private static void together(BiConsumer<Integer, Jedis> work) throws InterruptedException, ExecutionException {
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      List<Callable<Object>> clients = IntStream.range(0, CLIENTS).mapToObj(client -> Executors.callable(() -> {
        try (Jedis redis = connect()) {
          work.accept(client, redis);
        }
      })).toList();
      for (Future<Object> done : threads.invokeAll(clients)) done.get();
    }
  }

  @Test
  void transfersBetweenLoopsAreSeenWholeOrNotAtAll() throws InterruptedException, ExecutionException {
    String[] accounts = keys("account:");
    together((client, redis) -> {
      SplittableRandom random = new SplittableRandom(client);
      for (int i = 0; i < 100; i++) {
        String from = accounts[random.nextInt(KEYS)];
        String to = accounts[random.nextInt(KEYS)];
        if (client % 2 == 0) {
          redis.eval("redis.call('DECR', KEYS[1]) return redis.call('INCR', KEYS[2])", 2, from, to);
        } else {
          Transaction transfer = redis.multi();
          transfer.decr(from);
          transfer.incr(to);
          assertEquals(2, transfer.exec().size());
        }
        assertEquals(0, redis.mget(accounts).stream().filter(Objects::nonNull).mapToLong(Long::parseLong).sum());
      }
    });
  }

  @Test
  void aPipelineOverAllLoopsKeepsItsOrder() throws InterruptedException, ExecutionException {
    together((client, redis) -> {
      String[] counters = keys("counter:" + client + ":");
      List<Response<List<String>>> seen = new ArrayList<>();
      try (Pipeline pipeline = redis.pipelined()) {
        for (int round = 0; round < 50; round++) {
          for (String counter : counters) pipeline.incr(counter);
          seen.add(pipeline.mget(counters));
        }
      }
      for (int round = 0; round < seen.size(); round++)
        assertEquals(Set.of(Integer.toString(round + 1)), Set.copyOf(seen.get(round).get()));
    });
  }

  @Test
  void waitersOnAllLoopsGetEachElementOnce() throws InterruptedException, ExecutionException {
    String[] queues = keys("queue:");
    int each = 2 * KEYS;
    Set<String> taken = ConcurrentHashMap.newKeySet();
    together((client, redis) -> {
      for (int i = 0; i < each; i++) {
        if (client % 2 == 0) redis.rpush(queues[i % KEYS], client + ":" + i);
        else assertTrue(taken.add(redis.blpop(0, queues).getLast()));
      }
    });
    assertEquals(each * CLIENTS / 2, taken.size());
  }

  @Test
  void subscribersAndCachesHearOfChangesOnAllLoops() throws IOException {
    String[] cached = keys("cached:");
    try (TcpTarget listeners = new TcpTarget(node.host(), node.port()); Jedis writer = connect()) {
      writer.configSet("notify-keyspace-events", "Ex");
      listeners.send(1, words("SUBSCRIBE __keyevent@0__:expired"));
      String id = listeners.send(2, words("CLIENT ID")).getFirst().replaceAll("\\D", "");
      listeners.send(2, words("SUBSCRIBE __redis__:invalidate"));
      listeners.send(3, words("CLIENT TRACKING ON REDIRECT " + id));
      for (String key : cached) listeners.send(3, words("GET " + key));
      for (String key : cached) writer.set(key, "v", SetParams.setParams().px(1));
      for (int listener = 1; listener <= 2; listener++) {
        Set<String> missing = new HashSet<>(List.of(cached));
        while (!missing.isEmpty()) {
          String message = String.join(" ", listeners.receive(listener));
          assertTrue(missing.removeIf(key -> message.contains('"' + key + '"')), message);
        }
      }
    }
  }

  private static List<byte[]> words(String line) {
    return Stream.of(line.split(" ")).map(word -> word.getBytes(StandardCharsets.UTF_8)).toList();
  }
}
