package io.vertikv.proof.benchmark;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An RDB file with the short strings of Redis' DEBUG POPULATE. No peer writes it, because Redis 8 and Valkey 9 do not read each other's files.
 * Like their files it states the number of keys, which speeds up their loading.
 */
public final class StringDump {
  private static final int SELECT_DB = 0xFE;
  private static final int RESIZE_DB = 0xFB;
  private static final int LENGTH_32 = 0x80;
  private static final int STRING = 0;
  private static final int END = 0xFF;
  private static final long NO_CHECKSUM = 0;

  private StringDump() {}

  public static void write(Path file, int keys) throws IOException {
    try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      out.writeBytes("REDIS0011" + (char) SELECT_DB + "\0" + (char) RESIZE_DB + (char) LENGTH_32);
      out.writeInt(keys);
      out.write(0); // keys with a TTL
      for (int i = 0; i < keys; i++)
        out.write(((char) STRING + sized("key:" + i) + sized("value:" + i)).getBytes(StandardCharsets.US_ASCII));
      out.write(END);
      out.writeLong(NO_CHECKSUM);
    }
  }

  private static String sized(String text) { return (char) text.length() + text; }
}
