package io.vertikv.transfer.backup;

import io.vertikv.store.bytes.ByteWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/** Compresses or unpacks one file. Slices that would hardly shrink go into stored blocks, which cost no more than a copy. For one thread. */
final class PartGzip extends GZIPOutputStream {
  private static final int BUFFER_BYTES = 64 << 10;
  /** For a longer content, memory is taken only as the content arrives. */
  private static final int TRUSTED_BYTES_MAX = 32 << 20;
  /** Deflate needs at least two bits for a copy of 258 bytes. */
  private static final int GROWTH_MAX = 1_032;
  private static final int SLICE_BYTES = 256 << 10;
  private static final int SAMPLE_BYTES = 8 << 10;
  /** A slice is compressed if its sample shrinks by an eighth. */
  private static final int SHRUNK_SAMPLE_BYTES_MAX = SAMPLE_BYTES - SAMPLE_BYTES / 8;

  private final Packed packed;
  private int level = Deflater.DEFAULT_COMPRESSION;

  /** Keeps small chunks. An array that doubles up to the size of a file would start a cycle of the garbage collector at each step. */
  private static final class Packed extends OutputStream {
    private final List<byte[]> chunks = new ArrayList<>();

    @Override
    public void write(int oneByte) { chunks.add(new byte[]{(byte) oneByte}); }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      chunks.add(Arrays.copyOfRange(bytes, offset, offset + length));
    }

    byte[] joined() {
      ByteWriter file = new ByteWriter(chunks.stream().mapToInt(chunk -> chunk.length).reduce(0, Math::addExact));
      chunks.forEach(file::raw);
      return file.finish();
    }
  }

  PartGzip() throws IOException { this(new Packed()); }

  private PartGzip(Packed packed) throws IOException {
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
    return packed.joined();
  }

  /** The content of a file, mostly without a second copy: gzip ends with the content's length. */
  static byte[] unpack(byte[] file) throws IOException {
    try (InputStream gzip = new GZIPInputStream(new ByteArrayInputStream(file), BUFFER_BYTES)) {
      int said = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(file.length - Integer.BYTES);
      if (said < 0 || said > TRUSTED_BYTES_MAX) return gzip.readAllBytes();
      if (said / GROWTH_MAX > file.length) throw new ZipException("it is too short for the length that it says");
      byte[] content = new byte[said];
      // The last read checks the trailer.
      if (gzip.readNBytes(content, 0, said) < said || gzip.read() >= 0)
        throw new ZipException("it has another length than it says");
      return content;
    }
  }
}
