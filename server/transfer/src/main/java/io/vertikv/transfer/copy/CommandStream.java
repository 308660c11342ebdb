package io.vertikv.transfer.copy;

import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.redis.type.stream.IdempotentAdd;
import io.vertikv.store.bytes.Digest;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** What a master sends behind its data, or an append only file holds, as transactions that {@link Applier} takes. */
public final class CommandStream {
  /** They change no data. */
  private static final Set<String> IGNORED = Set.of("PING", "PUBLISH", "SPUBLISH", "PFCOUNT", "SCRIPT", "REPLCONF");

  private final RespInput in;
  private final BooleanSupplier ofRedis;
  /** Before 7.0 a master may send a script once, and its hash from then on. */
  private final Map<String, byte[]> scripts = new HashMap<>();
  private int db;
  private boolean asked;
  private boolean inBlock;

  /** For what a Redis has written. */
  public CommandStream(ByteSource source, int db) { this(source, db, () -> true); }

  /** @param ofRedis false: the master is a VertiKV, or may be one. It is asked rarely, and may block. */
  public CommandStream(ByteSource source, int db, BooleanSupplier ofRedis) {
    this.ofRedis = ofRedis;
    this.in = new RespInput(source);
    this.db = db;
  }

  /** The one that was selected last. */
  public int db() { return db; }

  public void select(int number) { db = number; }

  /** The master has asked how far we are, with the last transaction. */
  public boolean wasAsked() { return asked; }

  /** False: it is no SCRIPT LOAD. */
  public boolean learn(WriteCommand command) {
    boolean loads = command.words().size() == 3 && command.name().equals("SCRIPT")
        && command.text(1).equalsIgnoreCase("LOAD");
    if (loads) remember(command.words().get(2));
    return loads;
  }

  private void remember(byte[] script) {
    scripts.put(Digest.SHA_1.hex(script), script);
  }

  /**
   * The next command, or those of a MULTI block; empty for one that changes nothing.
   *
   * @return null: there are no more
   * @throws EOFException it ends within one
   */
  public List<WriteCommand> next() throws IOException { return next(Long.MAX_VALUE); }

  /** The same, but a block comes in pieces of about so many bytes; see {@link #isInBlock}. */
  public List<WriteCommand> next(long bytesMax) throws IOException {
    asked = false;
    List<WriteCommand> transaction = new ArrayList<>(1);
    long bytes = 0;
    do {
      skipNotes();
      if (!inBlock && in.source().peek() < 0) return null;
      WriteCommand command = new WriteCommand(db, in.command());
      String name = command.name();
      if (name.equals("MULTI") || name.equals("EXEC")) inBlock = name.equals("MULTI");
      else if (name.equals("SELECT")) db = database(command);
      else if (name.equals("XADD")) transaction.addAll(asAddAndRecord(command));
      else if (SearchWrites.isKeyless(name))
        transaction.addAll(SearchWrites.translate(command, db != 0 && ofRedis.getAsBoolean()));
      else if (!IGNORED.contains(name)) transaction.add(withText(name, command));
      else if (!learn(command)) asked |= name.equals("REPLCONF");
      bytes += command.bytes();
    } while (inBlock && bytes < bytesMax);
    return transaction;
  }

  /** True: the commands that were read last are a piece of a block, and more follow. */
  public boolean isInBlock() {
    return inBlock;
  }

  /** Such as the times in an append only file. */
  private void skipNotes() throws IOException {
    for (in.skipEmptyLines(); in.source().peek() == '#'; in.skipEmptyLines()) in.line();
  }

  private static int database(WriteCommand select) throws IOException {
    if (select.words().size() != 2 || !select.text(1).matches("\\d{1,9}"))
      throw new StreamCorruptedException("a SELECT without a database");
    return Integer.parseInt(select.text(1));
  }

  /** Redis 8.6 has decided on an idempotent XADD: it has put the id in, or left the star where the entry was there already. */
  private static List<WriteCommand> asAddAndRecord(WriteCommand add) {
    List<byte[]> words = new ArrayList<>(add.words());
    int idempotentAt = 0;
    int at = 2;
    while (at < words.size() - 4 && add.text(at).matches("[A-Za-z]+")) {
      String option = add.text(at).toUpperCase(Locale.ROOT);
      int length = switch (option) {
        case "MAXLEN", "MINID" -> add.text(at + 1).matches("[=~]") ? 3 : 2;
        case "IDMP" -> 3;
        case "IDMPAUTO", "LIMIT" -> 2;
        default -> 1;
      };
      if (option.startsWith("IDMP")) {
        idempotentAt = at;
        Collections.fill(words.subList(at, at + length), null);
      }
      at += length;
    }
    // The server refuses one whose fields and values are no pairs.
    if (idempotentAt == 0 || (words.size() - at) % 2 == 0) return List.of(add);
    if (add.text(at).equals("*")) return List.of();
    byte[] idempotentId = add.text(idempotentAt).equalsIgnoreCase("IDMP")
        ? add.words().get(idempotentAt + 2)
        : IdempotentAdd.idOf(words.subList(at + 1, words.size()).stream().map(Slice::of).toList());
    return List.of(WriteCommand.of(add.db(), words.stream().filter(Objects::nonNull).toList()),
        WriteCommand.of(add.db(),
            "XIDMPRECORD", words.get(1), add.words().get(idempotentAt + 1), idempotentId, words.get(at)));
  }

  private WriteCommand withText(String name, WriteCommand command) {
    if (command.words().size() < 2) return command;
    if (name.equals("EVAL")) remember(command.words().get(1));
    byte[] script = name.equals("EVALSHA") ? scripts.get(command.text(1).toLowerCase(Locale.ROOT)) : null;
    return script == null
        ? command
        : WriteCommand.of(db, "EVAL", script, command.words().subList(2, command.words().size()));
  }
}
