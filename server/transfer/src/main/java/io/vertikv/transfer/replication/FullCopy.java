package io.vertikv.transfer.replication;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.index.rdb.IndexListener;
import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.rdb.RdbReader;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.CommandStream;
import io.vertikv.transfer.copy.RespInput;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the RDB file with which a master begins. Blocks. */
record FullCopy(MasterShard shard, BulkLoader loader, CommandStream stream, Losses losses)
    implements
      IndexListener {
  private static final Logger LOG = LoggerFactory.getLogger(FullCopy.class);
  private static final String END_MARK = "$EOF:";
  private static final int LOADERS = 2;

  /** Waits until the master begins to send. Returns how many bytes follow the file. */
  static int awaitFile(ByteSource bytes) throws IOException {
    RespInput in = new RespInput(bytes);
    in.skipEmptyLines();
    String announcement = in.line();
    if (!announcement.startsWith("$")) throw new ProtocolException("the master sends no data, but: " + announcement);
    return announcement.startsWith(END_MARK) ? announcement.length() - END_MARK.length() : 0;
  }

  static void store(ByteSource bytes, RespLink.Opener cluster, Path scratch, MasterShard shard, CommandStream stream,
      Losses losses) throws IOException {
    try (BulkLoader loader = new BulkLoader(cluster, LOADERS, BulkLoader.SMALL_BUFFER_BYTES, losses::add)) {
      sortIn(scratch, loader);
      RdbReader.read(bytes, DataTypes::module, new FullCopy(shard, loader, stream, losses));
      loader.finish();
      if (loader.mayRunLate())
        LOG.warn("some keys of the full copy were sent again, because the outcome of their first try is unknown. "
            + "If a node has stalled, that try may still overwrite later writes to them");
    }
  }

  /** Only sorted keys become table files. The master does not wait while they are sent, because the {@link Spool} takes its writes. */
  private static void sortIn(Path scratch, BulkLoader loader) {
    try {
      loader.sortIn(scratch, _ -> {}, FullCopy::cannotSort);
    } catch (IOException refused) {
      cannotSort(refused);
    }
  }

  private static void cannotSort(IOException cause) {
    LOG.warn("the full copy is slower, because its keys cannot be sorted in a file: {}", cause.toString());
  }

  @Override
  public boolean wants(int db, byte[] key, ValueType type, long expireAtMillis) { return true; }

  @Override
  public void command(WriteCommand command) {
    try {
      if (command.db() != WriteCommand.NO_DATABASE
          ? shard.brings(command)
          : !stream.learn(command) && shard.bringsDefinitions())
        loader.add(command);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void string(int db, byte[] key, byte[] value, long expireAtMillis) {
    try {
      loader.addString(db, key, value, expireAtMillis);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void lost(String what) { losses.add(what); }

  @Override
  public void field(String name, String value) {
    if (name.equals("repl-stream-db") && value.matches("\\d{1,9}")) stream.select(Integer.parseInt(value));
  }
}
