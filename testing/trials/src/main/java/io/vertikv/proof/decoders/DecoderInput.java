package io.vertikv.proof.decoders;

import io.vertikv.redis.rdb.ByteSource;
import java.io.ByteArrayInputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The bytes for one call of a decoder.
 *
 * @param piecesSeed decides where a streaming decoder's reads end
 */
record DecoderInput(byte[] bytes, long piecesSeed) {
  private static final int PIECE_BITS_MAX = 12;
  private static final int PIECES_USUAL_MAX = 256;

  /** The bytes as a network may deliver them: whole, byte by byte, or in between. No piece is empty. */
  List<byte[]> pieces() {
    RandomGenerator random = new SplittableRandom(piecesSeed);
    int pieceBytesMax = Math.max(1 << random.nextInt(PIECE_BITS_MAX + 1), bytes.length / PIECES_USUAL_MAX);
    List<byte[]> pieces = new ArrayList<>();
    for (int at = 0; at < bytes.length; at += pieces.getLast().length)
      pieces.add(Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + 1 + random.nextInt(pieceBytesMax))));
    return pieces;
  }

  /** A source whose reads return the {@link #pieces}. */
  ByteSource source() {
    return new ByteSource(
        new SequenceInputStream(Collections.enumeration(pieces().stream().map(ByteArrayInputStream::new).toList())));
  }
}
