package io.vertikv.transfer.copy;

import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Predicate;

/** One connection to a server that speaks RESP. Sending and reading may be done by a thread each. */
public final class RespLink implements Closeable {
  /** Makes them. */
  @FunctionalInterface
  public interface Opener {
    RespLink open() throws IOException;

    /** The clock and threads of the code that uses these connections. An opener that wraps another one must pass this on. */
    default CopyRuntime runtime() {
      return CopyRuntime.SYSTEM;
    }

    /** Under which a {@link ClusterLink} writes on these connections; null: none. An opener that wraps another one must pass this on. */
    default WriterToken token() {
      return null;
    }

    /** What a link {@link ClusterLink#forLoad} without a token asks before it writes. An opener that wraps another one must pass this on. */
    default WritePermit permit() {
      return WritePermit.ALWAYS;
    }

    /** Opens the same connections, for a load that needs the given permit. */
    default Opener needing(WritePermit permit) {
      return new Wrapped(this, runtime(), token(), permit);
    }

    /** Opens the same connections, for code in the given runtime. */
    default Opener in(CopyRuntime runtime) {
      return new Wrapped(this, runtime, token(), permit());
    }

    /** Opens the same connections, for links that write under the given token. */
    default Opener under(WriterToken token) {
      return new Wrapped(this, runtime(), token, permit());
    }

    /** Its connections begin with this command. They work without it, unless {@code fatal} holds for the refusal. */
    default Opener beginningWith(Predicate<Refusal> fatal, Object... words) {
      Opener prepared = () -> {
        RespLink link = open();
        try {
          link.call(words);
        } catch (IOException failure) {
          if (failure instanceof Refusal refusal && !fatal.test(refusal)) return link;
          link.close();
          throw failure;
        }
        return link;
      };
      return new Wrapped(prepared, runtime(), token(), permit());
    }

    /** Its connections write above {@code maxmemory}, unless the node is too old or the user lacks the right. */
    default Opener allowingOom() {
      return beginningWith(refusal -> !refusal.isUnknownCommand() && !refusal.is(ErrorKind.NO_PERMISSION), "ALLOW-OOM");
    }
  }

  private record Wrapped(Opener plain, CopyRuntime runtime, WriterToken token, WritePermit permit) implements Opener {
    @Override
    public RespLink open() throws IOException { return plain.open(); }
  }

  private final RespInput in;
  private final OutputStream out;
  private final Closeable connection;

  public RespLink(InputStream in, OutputStream out, Closeable connection) {
    this.in = new RespInput(new ByteSource(in));
    this.out = out;
    this.connection = connection;
  }

  public RespInput in() { return in; }

  public static void encode(List<byte[]> words, ByteWriter out) {
    out.u8('*').raw(Numbers.text(words.size())).u8('\r').u8('\n');
    for (byte[] word : words) out.u8('$').raw(Numbers.text(word.length)).u8('\r').u8('\n').raw(word).u8('\r').u8('\n');
  }

  public synchronized void send(List<List<byte[]>> commands) throws IOException {
    long bytes = 0;
    for (List<byte[]> words : commands) {
      bytes += headBytes(words.size());
      for (byte[] word : words) bytes += headBytes(word.length) + word.length + 2;
    }
    // No buffer is kept or grown: a following node needs the memory of a large request while it waits for the reply.
    ByteWriter request = new ByteWriter(Math.toIntExact(bytes));
    for (List<byte[]> words : commands) encode(words, request);
    out.write(request.finish());
    out.flush();
  }

  /** The kind, the digits, CR and LF. */
  private static int headBytes(int number) {
    return number < 10 ? 4 : 1 + headBytes(number / 10);
  }

  /** Without waiting for a reply. @see WriteCommand#of */
  public void tell(Object... words) throws IOException {
    send(List.of(WriteCommand.of(0, words).words()));
  }

  /** @throws Refusal the reply is an error */
  public RespReply call(Object... words) throws IOException {
    tell(words);
    in.skipEmptyLines();
    return Refusal.unless(in.reply());
  }

  /** Any thread; who reads or sends is woken. */
  @Override
  public void close() throws IOException { connection.close(); }
}
