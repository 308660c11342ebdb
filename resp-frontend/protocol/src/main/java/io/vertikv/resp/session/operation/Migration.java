package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.command.KeySpec;
import io.vertikv.redis.command.KeyUse;
import io.vertikv.redis.command.Tip;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Numbers;
import io.vertikv.resp.node.RespDialer;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.resp.table.MigrationArgs;
import io.vertikv.resp.table.MultiBlock.Queued;
import io.vertikv.txn.Tx;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * MIGRATE: one transaction that locks the keys, dumps them, and deletes those that the target has taken. So no write is lost between the two, and only
 * those who write the same keys wait for the target. On its session's loop.
 */
public final class Migration {
  public static final CommandSpec COMMAND = CommandSpec.session("MIGRATE", -6, MigrationArgs.KEYS)
      .locating(KeySpec.at(KeyUse.READ_DELETE, 3), KeySpec.after(KeyUse.READ_DELETE, "KEYS", -2, -1, 0))
      .in(Category.KEYSPACE, Category.DANGEROUS).tips(Tip.NONDETERMINISTIC)
      .with(CommandSpec.Flag.WRITE)
      .syntax(
          "host port:integer key destination-db timeout [COPY] [REPLACE] [AUTH password | AUTH2 username password] [KEYS key...]")
      .doc(CommandSpec.Group.GENERIC, "2.6.0", "O(N) with N elements",
          "Moves or copies keys to a Redis or another VertiKV.");

  private static final int PAYLOAD_AT = 3;
  private static final RespReply NO_KEY = RespReply.simple("NOKEY");
  private static final CommandError NOT_ALONE = new CommandError(
      "ERR MIGRATE is a transaction of its own: send it outside of MULTI and BEGIN");
  private static final RespReply NO_ANSWER = RespReply.error("IOERR error or timeout reading to target instance");

  private final Session session;
  private final RespDialer dialer;
  private final MigrationArgs wanted;
  private final ReplyPromise answer;
  /** Those that exist, each with its RESTORE. */
  private final List<byte[]> keys = new ArrayList<>();
  private final List<List<byte[]>> restores = new ArrayList<>();
  private OpenTransaction transaction;
  private RespDialer.Link link;

  private Migration(Session session, RespDialer dialer, MigrationArgs wanted) {
    this.session = session;
    this.dialer = dialer;
    this.wanted = wanted;
    this.answer = session.later();
  }

  /** The code of {@link #COMMAND}. */
  public static SessionCommand through(RespDialer dialer) {
    return (session, args) -> {
      MigrationArgs wanted = MigrationArgs.of(args);
      if (session.isInExec() || session.state().transaction() != null) throw NOT_ALONE;
      session.whenAnswered(new Migration(session, dialer, wanted)::dump);
      return SessionCommand.LATER;
    };
  }

  private void dump() {
    transaction = session.frontLoop().begin();
    transaction.lockFirst();
    List<Args> commands = new ArrayList<>();
    for (byte[] key : wanted.keys()) Collections.addAll(commands, command("DUMP", key), command("PTTL", key));
    run(commands, wanted.copies() ? Mode.READ : Mode.WRITE, this::dumped);
  }

  private Args command(String name, byte[] key) { return Args.of(session.db(), MigrationArgs.word(name), key); }

  private void dumped(List<RespReply> replies) {
    for (int i = 0; i < wanted.keys().size(); i++) {
      if (replies.get(2 * i) instanceof RespReply.Failure failure) {
        abandon(failure);
        return;
      }
      if (replies.get(2 * i) instanceof RespReply.Bulk(byte[] array, int offset, int length)
          && replies.get(2 * i + 1) instanceof RespReply.Int(long ttl))
        restore(wanted.keys().get(i), Arrays.copyOfRange(array, offset, offset + length), ttl);
    }
    if (keys.isEmpty()) abandon(NO_KEY);
    else if (wanted.port() == 0) abandon(RespReply.error(MigrationArgs.NO_CONNECTION.text()));
    else
      when(dialer.dial(wanted.host(), wanted.port(), wanted.timeoutMillis()),
          RespReply.error(MigrationArgs.NO_CONNECTION.text()), this::greet);
  }

  /** @param ttlMillis negative: it lives for ever, which is 0 to RESTORE */
  private void restore(byte[] key, byte[] payload, long ttlMillis) {
    List<byte[]> words = new ArrayList<>(
        List.of(MigrationArgs.word("RESTORE"), key, Numbers.text(ttlMillis < 0 ? 0 : Math.max(1, ttlMillis)), payload));
    if (wanted.replaces()) words.add(MigrationArgs.word("REPLACE"));
    keys.add(key);
    restores.add(words);
  }

  /** The keys follow only when it is certain into which database they go. */
  private void greet(RespDialer.Link connected) {
    link = connected;
    when(link.ask(wanted.greeting()), NO_ANSWER, lines -> {
      if (refusalIn(lines) != null) abandon(refusalIn(lines));
      else when(link.ask(restores), NO_ANSWER, this::retryInOtherDialect);
    });
  }

  /** Redis and Valkey each refuse the other's form of field TTLs, and only that refusal shows which of them the target is. */
  private void retryInOtherDialect(List<String> lines) {
    List<Integer> refused = IntStream.range(0, keys.size()).filter(i -> refusesFieldTtls(i, lines.get(i))).boxed()
        .toList();
    if (refused.isEmpty()) {
      restored(lines);
      return;
    }
    for (int i : refused) restores.get(i).set(PAYLOAD_AT, RdbPayload.inOtherDialect(restores.get(i).get(PAYLOAD_AT)));
    when(link.ask(refused.stream().map(restores::get).toList()), NO_ANSWER, again -> {
      List<String> merged = new ArrayList<>(lines);
      for (int n = 0; n < refused.size(); n++) {
        int i = refused.get(n);
        merged.set(i, again.get(n) + (refusesFieldTtls(i, again.get(n))
            ? ". " + KeyUnits.printable(keys.get(i)) + " has fields with a TTL, which needs Redis 7.4 or Valkey 9"
            : ""));
      }
      restored(merged);
    });
  }

  private boolean refusesFieldTtls(int index, String line) {
    ErrorKind kind = line.startsWith("-") ? ErrorKind.of(line.substring(1)) : ErrorKind.OTHER;
    return RdbPayload.hasFieldTtls(restores.get(index).get(PAYLOAD_AT)[0])
        && (kind == ErrorKind.BAD_PAYLOAD_FRAME || kind == ErrorKind.BAD_PAYLOAD_CONTENT);
  }

  private void restored(List<String> lines) {
    RespReply reply = refusalIn(lines) == null ? RespReply.OK : refusalIn(lines);
    List<Args> deletes = IntStream.range(0, keys.size()).filter(i -> lines.get(i).equals("+OK"))
        .mapToObj(i -> command("DEL", keys.get(i))).toList();
    if (wanted.copies() || deletes.isEmpty()) abandon(reply);
    else
      run(deletes, Mode.WRITE, deleted -> transaction.commit(failure -> end(failure == null ? reply : kept(failure))));
  }

  private static RespReply kept(RegionFailure failure) { return kept(Errors.text(failure)); }

  private static RespReply kept(String why) {
    return RespReply.error("ERR the target has the keys, and they may be here still: " + why);
  }

  /** Null: all say OK. */
  private static RespReply refusalIn(List<String> lines) {
    return lines.stream().filter(line -> !line.equals("+OK")).findFirst()
        .map(line -> RespReply
            .error("ERR Target instance replied with error: " + (line.startsWith("-") ? line.substring(1) : line)))
        .orElse(null);
  }

  private <T> void when(CompletableFuture<T> work, RespReply otherwise, Consumer<T> then) {
    work.whenComplete((outcome, failure) -> session.loop().execute(() -> {
      if (failure == null) then.accept(outcome);
      else abandon(otherwise);
    }));
  }

  private void abandon(RespReply reply) {
    transaction.rollBack();
    end(reply);
  }

  private void end(RespReply reply) {
    if (link != null) link.close();
    answer.reply(reply);
  }

  private void run(List<Args> commands, Mode mode, Consumer<List<RespReply>> then) {
    FrontEnd frontEnd = session.frontEnd();
    BlockRun block = new BlockRun(frontEnd.replyMemory(), session.loop(), List.of(),
        commands.stream().map(args -> new Queued(frontEnd.routes().find(args), args)).toList());
    transaction.submit(new RegionOperation() {
      /** Null: the fence admits the write. */
      private CommandError fencedOff;

      @Override
      public Mode mode() { return mode; }

      @Override
      public void keys(Consumer<byte[]> each) { block.keys(frontEnd.databases().latest(), each); }

      @Override
      public void run(Tx tx) {
        // Already when it dumps, or the target would get keys that cannot be deleted here.
        fencedOff = mode == Mode.READ || WriteFence.admits(tx, WriteFence.CLIENTS) ? null : Errors.fencedOff(tx);
        // A key that expires meanwhile expires at the target too, and must not keep the others here.
        tx.execution().ignoreTtls(true);
        try {
          block.run(tx, frontEnd.databases(), frontEnd.events(), frontEnd.config().limits().travellingReplyBytesMax());
        } finally {
          tx.execution().ignoreTtls(false);
        }
      }

      @Override
      public void completed() {
        if (fencedOff != null) abandon(link == null ? RespReply.error(fencedOff.text()) : kept(fencedOff.text()));
        else then.accept(block.commands().stream().map(CommandRun::reply).toList());
      }

      @Override
      public void failed(RegionFailure failure) {
        abandon(link == null ? RespReply.error(Errors.text(failure)) : kept(failure));
      }
    });
    transaction.flush();
  }
}
