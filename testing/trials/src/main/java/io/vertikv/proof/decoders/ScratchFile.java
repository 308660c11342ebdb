package io.vertikv.proof.decoders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary file with an input, for a decoder that takes a path. */
record ScratchFile(Path path) implements AutoCloseable {
  static ScratchFile of(String suffix, DecoderInput input) throws IOException {
    return new ScratchFile(Files.write(Files.createTempFile("vertikv-decoders", suffix), input.bytes()));
  }

  @Override
  public void close() throws IOException { Files.delete(path); }
}
