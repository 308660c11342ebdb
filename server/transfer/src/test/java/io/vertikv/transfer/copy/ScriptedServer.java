package io.vertikv.transfer.copy;

import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.protocol.RespEncoder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** A server in memory whose replies a test gives, in a time that passes only in pauses. For one thread. */
public final class ScriptedServer implements RespLink.Opener {
  /** Answers one request. An exception breaks the connection. */
  @FunctionalInterface
  public interface Script {
    RespReply answer(WriteCommand request) throws IOException;
  }

  private final Script script;
  private final PausedTime time = new PausedTime();

  public ScriptedServer(Script script) { this.script = script; }

  /** Returns a link to a server with this script. */
  public static ClusterLink linkTo(Script script) {
    return new ClusterLink(new ScriptedServer(script));
  }

  /** The sum of all pauses. */
  public long millis() { return time.millis; }

  @Override
  public CopyRuntime runtime() { return time; }

  @Override
  public RespLink open() {
    Replies replies = new Replies();
    return new RespLink(replies, new ByteArrayOutputStream() {
      @Override
      public void flush() throws IOException {
        RespInput requests = new RespInput(new ByteSource(new ByteArrayInputStream(toByteArray())));
        reset();
        while (requests.source().peek() >= 0) replies.add(script.answer(new WriteCommand(0, requests.command())));
      }
    }, replies);
  }

  private static final class Replies extends InputStream {
    private final Queue<ByteArrayInputStream> unread = new ArrayDeque<>();

    void add(RespReply reply) { unread.add(new ByteArrayInputStream(RespEncoder.encoded(reply, 2).bytes())); }

    @Override
    public int read() {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int at, int length) {
      if (unread.isEmpty()) return -1;
      int count = unread.element().read(into, at, length);
      if (unread.element().available() == 0) unread.remove();
      return count;
    }
  }

  private static final class PausedTime implements CopyRuntime {
    private final RandomGenerator random = new SplittableRandom(1);
    private long millis;

    @Override
    public long nanoTime() { return TimeUnit.MILLISECONDS.toNanos(millis); }

    @Override
    public void pause(long pauseMillis) { millis += pauseMillis; }

    @Override
    public RandomGenerator random() { return random; }

    @Override
    public Signal newSignal() { throw new UnsupportedOperationException("there is only one thread"); }

    @Override
    public Task start(String name, Runnable work) {
      throw new UnsupportedOperationException("there is only one thread");
    }

    @Override
    public RespLink connect(RedisServer server, int connectMillis, int silenceMillis) {
      throw new UnsupportedOperationException("there is only one server");
    }
  }
}
