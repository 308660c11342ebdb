package io.vertikv.resp.change;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A large value that a commit has put under a key. Its rows would not fit into a record of the change log, so a copy makes it of the same sources.
 *
 * <pre>
 * {@link WriteCommand} | db varint | key sized
 * </pre>
 *
 * @param origin see {@link io.vertikv.redis.datatype.large.StagedValue}; its database, like the key's, is the number that clients used before the commit
 */
record StagedChange(WriteCommand origin, int db, byte[] key) {
  static StagedChange readFrom(ByteReader in) {
    return new StagedChange(WriteCommand.readFrom(in), (int) in.varint(), in.sized());
  }

  void writeTo(ByteWriter out) {
    origin.writeTo(out);
    out.varint(db).sized(key);
  }

  /** All read the state before the commit. One may replace the source of another, so several are made under temporary names. */
  static List<WriteCommand> commands(long ts, List<StagedChange> all, KeyShare share) {
    if (all.size() == 1 && all.getFirst().isOneCommand()) return List.of(all.getFirst().into(all.getFirst().key));
    List<WriteCommand> commands = new ArrayList<>();
    List<WriteCommand> renames = new ArrayList<>();
    for (StagedChange change : all) {
      // Several shares may be applied to one server at once, so their names differ.
      String temporary = "vertikv:staged:" + ts + ":" + ((long) renames.size() * share.count() + share.index());
      commands.add(change.into(temporary));
      if (!change.isCopy() && change.db != change.origin.db())
        commands.add(WriteCommand.of(change.origin.db(), "MOVE", temporary, change.db));
      renames.add(WriteCommand.of(change.db, "RENAME", temporary, change.key));
    }
    commands.addAll(renames);
    return commands;
  }

  private boolean isCopy() { return origin.name().equals("COPY"); }

  private boolean isOneCommand() {
    return isCopy() ? db != origin.db() || !Arrays.equals(key, origin.words().get(1)) : db == origin.db();
  }

  private WriteCommand into(Object name) {
    List<byte[]> rest = origin.words().subList(1, origin.words().size());
    return isCopy()
        ? WriteCommand.of(origin.db(), "COPY", rest, name, "DB", db, "REPLACE")
        : WriteCommand.of(origin.db(), origin.name(), name, rest);
  }
}
