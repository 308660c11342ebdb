package io.vertikv.search.lucene;

import io.vertikv.search.index.DamagedIndex;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.IndexFormatTooNewException;
import org.apache.lucene.index.IndexFormatTooOldException;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.store.AlreadyClosedException;

/** Tells damaged files from other failures. */
final class LuceneFailures {
  @FunctionalInterface
  interface Work<T> {
    T run() throws IOException;
  }

  @FunctionalInterface
  interface Step {
    void run() throws IOException;
  }

  private LuceneFailures() {}

  static RuntimeException of(IOException failure) {
    boolean isDamage = failure instanceof CorruptIndexException || failure instanceof IndexFormatTooOldException
        || failure instanceof IndexFormatTooNewException || failure instanceof EOFException
        || failure instanceof NoSuchFileException || failure instanceof FileNotFoundException;
    return isDamage ? new DamagedIndex(failure.toString(), failure) : new UncheckedIOException(failure);
  }

  static void run(IndexReader reader, Step step) {
    get(reader, () -> {
      step.run();
      return null;
    });
  }

  /** Lucene does not check what it decodes, so damage can look like a defect. The checksums of the reader's files decide. */
  static <T> T get(IndexReader reader, Work<T> work) {
    try {
      return work.run();
    } catch (IOException failure) {
      throw of(failure);
    } catch (AlreadyClosedException closed) {
      throw closed.getCause() instanceof IOException cause ? of(cause) : closed;
    } catch (IndexOutOfBoundsException | IllegalArgumentException | IllegalStateException | NegativeArraySizeException
        | ArithmeticException | AssertionError | InternalError odd) {
      if (odd.getCause() instanceof IOException cause) throw of(cause);
      verify(reader);
      throw odd;
    }
  }

  static void verify(IndexReader reader) {
    try {
      for (LeafReaderContext leaf : reader.leaves()) leaf.reader().checkIntegrity();
    } catch (IOException failure) {
      throw of(failure);
    } catch (InternalError cutShort) {
      throw new DamagedIndex("a mapped file cannot be read", cutShort);
    }
  }
}
