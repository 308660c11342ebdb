package io.vertikv.tools.warmup;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.rdb.RdbWriter;
import io.vertikv.server.node.OpenPort;
import io.vertikv.server.shell.NodeShell;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/** The import of the training. It is the first command of many users, and a short import otherwise spends most of its time in Java's start. */
public final class WarmUpImport {
  private static final int KEYS = 300_000;
  private static final int KEYS_PER_TTL = 1_000;
  private static final long FAR_MILLIS = 1L << 42;

  private WarmUpImport() {}

  /** Writes an RDB file into the folder, and returns the arguments of {@code vertikv} that import it into the node. */
  public static String[] prepare(Path folder, NodeShell node) throws IOException {
    Path file = folder.resolve("dump.rdb");
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        RdbWriter rdb = new RdbWriter(channel, RdbDialect.AUTO, DataTypes::module, (_, _) -> {},
            folder.resolve("large-value"), Map.of())) {
      for (int i = 0; i < KEYS; i++) {
        long expireAtMillis = i % KEYS_PER_TTL == 0 ? FAR_MILLIS : 0;
        rdb.add(KeyPart.ofString(0, ascii("imported:" + i), ascii("value:" + i), expireAtMillis).toCommand());
      }
      rdb.finish();
    }
    OpenPort port = WarmUpTraffic.redisPort(node);
    return new String[]{"import", file.toString(), "--host", port.host(), "--port", Integer.toString(port.port())};
  }

  private static byte[] ascii(String text) { return text.getBytes(StandardCharsets.US_ASCII); }
}
