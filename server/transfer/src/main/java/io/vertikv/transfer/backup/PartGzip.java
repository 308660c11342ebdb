package io.vertikv.transfer.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses one file. Slices that would hardly shrink go into stored blocks, which cost no more than a copy. For one thread. */
final class PartGzip extends GZIPOutputStream {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int SLICE_BYTES = 256 << 10;
  private static final int SAMPLE_BYTES = 8 << 10;
  /** A slice is compressed if its sample shrinks by an eighth. */
  private static final int SHRUNK_SAMPLE_BYTES_MAX = SAMPLE_BYTES - SAMPLE_BYTES / 8;

  private final ByteArrayOutputStream packed;
  private int level = Deflater.DEFAULT_COMPRESSION;

  PartGzip() throws IOException { this(new ByteArrayOutputStream()); }

  private PartGzip(ByteArrayOutputStream packed) throws IOException {
    super(packed, BUFFER_BYTES);
    this.packed = packed;
  }

  /** Appends the first bytes of the array. */
  void add(byte[] bytes, int length) throws IOException {
    for (int at = 0; at < length; at += SLICE_BYTES) {
      int slice = Math.min(SLICE_BYTES, length - at);
      boolean shrinks = slice < 2 * SAMPLE_BYTES || shrinks(bytes, at + (slice - SAMPLE_BYTES) / 2);
      useLevel(shrinks ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
      write(bytes, at, slice);
    }
  }

  /** The deflater changes its level in its next call, and would give the old one to the input of that call. */
  private void useLevel(int wanted) throws IOException {
    if (wanted == level) return;
    level = wanted;
    def.setLevel(wanted);
    deflate();
  }

  private static boolean shrinks(byte[] bytes, int sampleAt) {
    try (Deflater trial = new Deflater(Deflater.BEST_SPEED, true)) {
      trial.setInput(bytes, sampleAt, SAMPLE_BYTES);
      trial.finish();
      trial.deflate(new byte[SHRUNK_SAMPLE_BYTES_MAX]);
      return trial.finished();
    }
  }

  /** Returns the whole file. Nothing can be added after it. */
  byte[] end() throws IOException {
    close();
    return packed.toByteArray();
  }
}
