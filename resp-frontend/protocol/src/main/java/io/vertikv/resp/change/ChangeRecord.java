package io.vertikv.resp.change;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * One record of the change log. A commit has any number of them in each region.
 *
 * <pre>
 * version u8 = 1 | {@link WriteCommand}*
 * version u8 = 2 | count varint | {@link StagedChange}* | {@link WriteCommand}*
 * </pre>
 */
public final class ChangeRecord {
  static final int PLAIN = 1;
  private static final int WITH_STAGED = 2;

  private ChangeRecord() {}

  /** The commands of one commit. @param records in the order of their regions */
  public static List<WriteCommand> decode(long ts, List<byte[]> records, KeyShare share) {
    List<StagedChange> staged = new ArrayList<>(0);
    List<WriteCommand> commands = new ArrayList<>();
    for (byte[] record : records) read(record, staged::add, commands::add);
    commands.addAll(0, StagedChange.commands(ts, staged, share));
    return commands;
  }

  /** The commands of {@link #decode} as a reply, whose words are slices of the records. */
  public static RespReply toReply(long ts, List<byte[]> records, KeyShare share) {
    List<StagedChange> staged = new ArrayList<>(0);
    List<RespReply> commands = new ArrayList<>();
    Span word = new Span();
    for (byte[] record : records) {
      ByteReader in = readStaged(record, staged::add);
      while (in.remaining() > 0) {
        RespReply db = RespReply.integer(in.varint() - 1);
        RespReply[] items = new RespReply[1 + in.count()];
        items[0] = db;
        for (int i = 1; i < items.length; i++)
          items[i] = new RespReply.Bulk(record, in.sized(word).at(), word.length());
        commands.add(RespReply.array(Arrays.asList(items)));
      }
    }
    if (!staged.isEmpty())
      commands.addAll(0, StagedChange.commands(ts, staged, share).stream().map(WriteCommand::toReply).toList());
    return RespReply.array(commands);
  }

  /** What a share gets of a record; null: nothing. A staged value goes to the share of its destination. */
  static byte[] partOf(byte[] record, KeyShare share) {
    if (share.isAll()) return record;
    List<StagedChange> staged = new ArrayList<>(0);
    ByteReader in = readStaged(record, staged::add);
    staged.removeIf(change -> !share.has(Span.whole(change.key())));
    ByteWriter part = staged.isEmpty() ? new ByteWriter().u8(PLAIN) : new ByteWriter().raw(of(staged));
    Span word = new Span();
    while (in.remaining() > 0) {
      int from = in.position();
      if (share.takesNext(in, word)) part.raw(record, from, in.position() - from);
    }
    return part.length() == 1 ? null : part.toByteArray();
  }

  /** Returns the number of staged values. Their commands are left out, because they come first in the whole commit. */
  public static int readCommands(byte[] record, Consumer<WriteCommand> each) {
    List<StagedChange> staged = new ArrayList<>(0);
    read(record, staged::add, each);
    return staged.size();
  }

  static void read(byte[] record, Consumer<StagedChange> staged, Consumer<WriteCommand> commands) {
    ByteReader in = readStaged(record, staged);
    while (in.remaining() > 0) commands.accept(WriteCommand.readFrom(in));
  }

  /** Returns a reader that stands at the first command. */
  private static ByteReader readStaged(byte[] record, Consumer<StagedChange> staged) {
    ByteReader in = new ByteReader(record);
    int version = in.u8();
    if (version != PLAIN && version != WITH_STAGED) throw new MalformedBytes("changes of an unknown version");
    for (long left = version == PLAIN ? 0 : in.varint(); left > 0; left--) staged.accept(StagedChange.readFrom(in));
    return in;
  }

  static byte[] of(List<StagedChange> staged) {
    ByteWriter record = new ByteWriter().u8(WITH_STAGED).varint(staged.size());
    for (StagedChange change : staged) change.writeTo(record);
    return record.toByteArray();
  }
}
