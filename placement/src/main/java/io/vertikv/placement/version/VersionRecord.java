package io.vertikv.placement.version;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.version.Feature;

/**
 * The cluster version that this store knew of last.
 *
 * <pre>
 * META v      version u8 = 1 | cluster version u16
 * </pre>
 */
public final class VersionRecord {
  private static final byte[] KEY = {'v'};
  private static final int VERSION = 1;

  private VersionRecord() {}

  /** Blocks. */
  public static int read(EngineReader engine) {
    byte[] bytes = engine.get(Family.META, KEY, ReadTier.DISK);
    return bytes == null ? Feature.OLDEST : decode(bytes);
  }

  /** Returns when it is on disk. */
  public static void write(int cluster, Engine engine) {
    EngineBatch batch = new EngineBatch();
    batch.put(Family.META, KEY, encode(cluster));
    engine.write(batch);
    engine.flush();
  }

  static byte[] encode(int cluster) { return new ByteWriter(3).u8(VERSION).u16(cluster).toByteArray(); }

  static int decode(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.expectVersion(VERSION, "a cluster version");
    int cluster = in.u16();
    in.expectEnd();
    return cluster;
  }
}
