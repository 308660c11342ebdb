package io.vertikv.proof.sim.mutation;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.route.wire.OperationReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Ports of the router that do something wrong; see {@link Mutation}. */
final class FrontSabotage {
  private FrontSabotage() {}

  /** What had no answer counts as never sent. */
  static Transport forgettingThatItSent(Transport transport) {
    return new Wrapped(transport) {
      @Override
      ReplyTarget wrap(long store, ReplyTarget reply) {
        return new ReplyTarget() {
          @Override
          public void answered(byte[] payload) { reply.answered(payload); }

          @Override
          public void failed(RequestFailure failure) { reply.failed(RequestFailure.NOT_SENT); }
        };
      }
    };
  }

  /** Every other call of a function is answered what the one before it was answered here. */
  static CommandSpec answeringAsBefore(CommandSpec command) {
    if (!command.name().equals("FCALL")) return command;
    RespReply[] last = new RespReply[1];
    int[] calls = new int[1];
    CommandSpec.Handler handler = (tx, args) -> {
      if (++calls[0] % 2 == 0 && last[0] instanceof RespReply.Bulk) return last[0];
      last[0] = command.handler().run(tx, args);
      return last[0];
    };
    return asScript(CommandSpec.read("FCALL", command.arity(), command.keys(), handler), command);
  }

  /** EVAL answers what its first run has answered: only the data tells of the second. */
  static CommandSpec runningTwice(CommandSpec command) {
    if (!command.name().equals("EVAL")) return command;
    CommandSpec.Handler handler = (tx, args) -> {
      RespReply first = command.handler().run(tx, args);
      command.handler().run(tx, args);
      return first;
    };
    return asScript(CommandSpec.write("EVAL", command.arity(), command.keys(), handler), command);
  }

  static CommandSpec forgettingOwnWrites(CommandSpec command) {
    if (!command.name().equals("EVAL")) return command;
    CommandSpec.Handler handler = (tx, args) -> command.handler().run(InterceptedTx.of(tx, "writtenIn", _ -> List.of()),
        args);
    return asScript(CommandSpec.write("EVAL", command.arity(), command.keys(), handler), command);
  }

  /** Without the original's flags and group, the command would fail at once instead of running the planted bug. */
  private static CommandSpec asScript(CommandSpec mutated, CommandSpec original) {
    CommandSpec.Doc doc = original.doc();
    return mutated.with(original.flags().toArray(CommandSpec.Flag[]::new)).departing(original.departure())
        .doc(doc.group(), doc.since(), doc.complexity(), doc.summary());
  }

  /** XREADGROUP as if with NOACK. */
  static CommandSpec withoutPendingEntries(CommandSpec command) {
    if (!command.name().equals("XREADGROUP")) return command;
    CommandSpec.Handler handler = (tx, args) -> {
      List<byte[]> words = new ArrayList<>(IntStream.range(0, args.count()).mapToObj(args::bytes).toList());
      words.add(1, "NOACK".getBytes(StandardCharsets.US_ASCII));
      return command.handler().run(tx, Args.of(args.db(), words.toArray(byte[][]::new)));
    };
    return CommandSpec.write("XREADGROUP", command.arity(), command.keys(), handler).waiting(command.waits());
  }

  /** The answers of a store go to whoever has waited longest for one of it, although some overtake others. */
  static Transport answeringInOrder(Transport transport) {
    return new Wrapped(transport) {
      private final Map<Long, Queue<ReplyTarget>> waiting = new TreeMap<>();

      @Override
      ReplyTarget wrap(long store, ReplyTarget reply) {
        Queue<ReplyTarget> line = waiting.computeIfAbsent(store, absent -> new ArrayDeque<>());
        line.add(reply);
        return new ReplyTarget() {
          @Override
          public void answered(byte[] payload) {
            ReplyTarget first = line.poll();
            if (first != null) first.answered(payload);
          }

          @Override
          public void failed(RequestFailure failure) { if (line.remove(reply)) reply.failed(failure); }
        };
      }
    };
  }

  /** The leader does not learn what a block's client has watched. */
  static OperationReader withoutWatches(OperationReader reader) {
    return in -> {
      ByteReader copy = new ByteReader(in.rest());
      return reader.read(new ByteReader(withoutWatched(copy)));
    };
  }

  private static byte[] withoutWatched(ByteReader in) {
    int block = 2;
    ByteWriter out = new ByteWriter().u8(in.u8());
    int kind = in.u8();
    out.u8(kind);
    if (kind != block) return out.raw(in.rest()).toByteArray();
    for (long count = in.varint(); count > 0; count--) {
      in.varint();
      in.sized();
      in.varint();
      in.u64();
      in.u8();
    }
    return out.varint(0).raw(in.rest()).toByteArray();
  }

  /** Each who waits says that he has waited for longer than all before him. */
  static OperationReader makingTheYoungestTheOldest(OperationReader reader) {
    long longer = 1_000_000 * SimScheduler.MILLI;
    long[] waitedNanos = new long[1];
    return in -> {
      byte[] operation = in.rest();
      ByteReader copy = new ByteReader(operation);
      int wait = 6;
      ByteWriter out = new ByteWriter().u8(copy.u8());
      int kind = copy.u8();
      if (kind != wait) return reader.read(new ByteReader(operation));
      copy.varint();
      waitedNanos[0] += longer;
      return reader.read(new ByteReader(out.u8(kind).varint(waitedNanos[0]).raw(copy.rest()).toByteArray()));
    };
  }

  abstract static class Wrapped implements Transport {
    private final Transport transport;

    Wrapped(Transport transport) { this.transport = transport; }

    abstract ReplyTarget wrap(long store, ReplyTarget reply);

    @Override
    public void send(long store, GroupMessage message) { transport.send(store, message); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      transport.request(store, payload, deadlineNanos, wrap(store, reply));
    }

    @Override
    public void flush() { transport.flush(); }
  }

  /** A key directory whose answers name no earlier change; {@code DirectoryWire} has the format. */
  static RequestDispatcher.RequestHandler withoutEarlierChanges(RequestDispatcher.RequestHandler directory) {
    return (fromStore, payload, answer) -> directory.asked(fromStore, payload,
        real -> answer.accept(new byte[]{real[0], 0}));
  }

  /** A key directory that finds every report empty. */
  static RequestDispatcher.RequestHandler withoutReports(RequestDispatcher.RequestHandler directory) {
    byte report = 2;
    return (fromStore, payload, answer) -> directory.asked(fromStore,
        payload[2] == report ? new byte[]{payload[0], payload[1], report, 0} : payload, answer);
  }

  /** Leaders come and go, and nobody says so. */
  static CommittedChanges withoutDoubts(CommittedChanges changes) {
    CommittedChanges told = new CommittedChanges();
    changes.listen(new CommittedChanges.Listener() {
      @Override
      public void changed(Origin origin, List<byte[]> keys, List<KeyRange> ranges) {
        if (told.listener() != null) told.listener().changed(origin, keys, ranges);
      }

      @Override
      public void renamed() { if (told.listener() != null) told.listener().renamed(); }

      @Override
      public void unsure(KeyRange range, SharedSettings settings) {}
    });
    return told;
  }
}
