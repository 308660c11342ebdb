package io.vertikv.search.lucene;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.lucene.store.BufferedIndexInput;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.MMapDirectory;
import org.apache.lucene.store.MemorySegmentAccessInput;
import org.apache.lucene.store.NoLockFactory;

/** The folder of one index. A file is mapped while it is open, if the {@link MappingBudget} has room. */
final class IndexDirectory extends MMapDirectory {
  private final MappingBudget budget;
  private final FileLinks links;

  IndexDirectory(Path folder, MappingBudget budget, FileLinks links) throws IOException {
    // The node holds the lock of its data folder.
    super(folder, NoLockFactory.INSTANCE);
    this.budget = budget;
    this.links = links;
    setReadAdvice(ADVISE_BY_CONTEXT);
    // Lucene unmaps a group only when all its files are closed, and each change of a deadline adds a file to its segment's group.
    setGroupingFunction(NO_GROUPING);
  }

  @Override
  public IndexInput openInput(String name, IOContext context) throws IOException {
    long bytes = fileLength(name);
    if (!budget.admits(bytes)) return unmapped(getDirectory().resolve(name), bytes, context);
    IndexInput mapped = super.openInput(name, context);
    budget.add(((MemorySegmentAccessInput) mapped).segmentSliceOrNull(0, 0).scope());
    return mapped;
  }

  private IndexInput unmapped(Path file, long bytes, IOContext context) throws IOException {
    return new UnmappedFile(file.toString(), links.to(file), bytes, context);
  }

  /** Opens its file for each read, since open files are as scarce as mappings. */
  private static final class UnmappedFile extends BufferedIndexInput {
    private final Path link;
    private final long bytes;
    /** Lucene closes slices, which are clones, while the file is still in use. */
    private boolean isClone;

    UnmappedFile(String name, Path link, long bytes, IOContext context) {
      super(name, context);
      this.link = link;
      this.bytes = bytes;
    }

    @Override
    public UnmappedFile clone() {
      UnmappedFile clone = (UnmappedFile) super.clone();
      clone.isClone = true;
      return clone;
    }

    @Override
    protected void readInternal(ByteBuffer into) throws IOException {
      try (FileChannel file = FileChannel.open(link)) {
        for (long at = getFilePointer(); into.hasRemaining();) {
          int read = file.read(into, at);
          if (read < 0) throw new EOFException("a read passes the end of " + this);
          at += read;
        }
      }
    }

    @Override
    protected void seekInternal(long position) throws EOFException {
      if (position > bytes) throw new EOFException("a seek passes the end of " + this);
    }

    @Override
    public long length() { return bytes; }

    @Override
    public void close() throws IOException {
      if (!isClone) Files.deleteIfExists(link);
    }
  }
}
