package io.vertikv.transfer.replication;

import io.vertikv.transfer.copy.ClusterLink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * What a master has sent and is not applied yet, in files. Redis ends a replica for which it has to hold more than 256 MB, and a full copy takes
 * longer here than there; so all is taken as fast as it comes. One thread writes, another reads.
 */
final class Spool extends InputStream {
  /** Beyond that the master has to wait. */
  static final long BYTES_MAX = 64L << 30;
  private static final long FILE_BYTES = 64 << 20;

  private final Path folder;
  private final String name;
  private final Deque<FileChannel> files = new ArrayDeque<>();
  private long written;
  private long read;
  private IOException end;
  private boolean closed;

  Spool(Path folder, String name) {
    this.folder = folder;
    this.name = name;
  }

  synchronized long written() { return written; }

  synchronized boolean hasEnded() { return end != null; }

  synchronized void append(byte[] bytes) throws IOException {
    try {
      while (!closed && written - read > BYTES_MAX) wait();
    } catch (InterruptedException interrupted) {
      throw ClusterLink.interrupted();
    }
    if (closed) throw new IOException("the reader has stopped");
    for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.position() < bytes.length;) {
      if (written % FILE_BYTES == 0)
        files.add(FileChannel.open(folder.resolve(name + "-" + written / FILE_BYTES), StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE));
      rest.limit((int) Math.min(bytes.length, rest.position() + FILE_BYTES - written % FILE_BYTES));
      written += files.getLast().write(rest);
    }
    notifyAll();
  }

  /** The reader gets it behind the last byte. */
  synchronized void end(IOException why) {
    end = why;
    notifyAll();
  }

  @Override
  public synchronized int available() { return (int) Math.min(Integer.MAX_VALUE, written - read); }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    read(one, 0, 1);
    return one[0] & 0xFF;
  }

  /** Never returns -1: it throws the cause of the {@link #end}. */
  @Override
  public synchronized int read(byte[] into, int offset, int length) throws IOException {
    try {
      while (read == written && end == null) wait();
    } catch (InterruptedException interrupted) {
      throw ClusterLink.interrupted();
    }
    if (read == written) throw end;
    int count = files.getFirst().read(ByteBuffer.wrap(into, offset, length), read % FILE_BYTES);
    read += count;
    if (read % FILE_BYTES == 0) files.removeFirst().close();
    notifyAll();
    return count;
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    notifyAll();
    while (!files.isEmpty()) files.removeFirst().close();
  }
}
