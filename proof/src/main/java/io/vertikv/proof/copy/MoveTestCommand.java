package io.vertikv.proof.copy;

import io.vertikv.server.copy.RedisServer;
import io.vertikv.server.copy.RespLink;
import io.vertikv.server.node.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code vertikv move-test}. */
@Command(name = "move-test", hidden = true, mixinStandardHelpOptions = true,
    header = "Move from a Redis under load to a node, and back. Empties both.")
public final class MoveTestCommand implements Callable<Integer> {
  @Spec
  private CommandLine.Model.CommandSpec spec;

  @Option(names = "--redis-port", required = true, paramLabel = "PORT", description = "Of a Redis on this machine.")
  private int redisPort;

  @Option(names = "--port", required = true, paramLabel = "PORT", description = "Of a node on this machine.")
  private int port;

  @Option(names = "--keys", paramLabel = "N", defaultValue = "2000000", description = "Default: ${DEFAULT-VALUE}.")
  private int keys;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "20",
      description = "Of following. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(names = "--seed", paramLabel = "N", defaultValue = "1", description = "Default: ${DEFAULT-VALUE}.")
  private long seed;

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    RedisServer redis = MoveTrial.local(redisPort);
    RedisServer node = MoveTrial.local(port);
    try (RespLink link = redis.open()) {
      link.call("FLUSHALL");
    }
    MoveTrial.fill(redis, keys);
    out.println("from Redis to VertiKV");
    boolean there = new MoveTrial(redis, node, out).run(seed, seconds).isEmpty();
    out.println("from VertiKV to Redis");
    boolean back = new MoveTrial(node, redis, out).run(seed + 1, seconds).isEmpty();
    return there && back ? ExitCode.OK : ExitCode.FAILED;
  }
}
