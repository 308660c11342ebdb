package io.vertikv.proof.decoders;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * A well-formed input, and the call that decodes it.
 *
 * @param variant what else the call depends on, such as a type or a dialect
 * @param extraBytes what this variant may allocate beyond the bound of its decoder
 * @param seal makes the input of the bytes, after their damage: it adds checksums or compresses
 */
record DecoderSample(String variant, long extraBytes, byte[] bytes, UnaryOperator<byte[]> seal, Call call) {
  /** Returns if the decoder accepts the input. Keeps no state from one input to the next. */
  interface Call {
    void decode(DecoderInput input) throws IOException;
  }

  DecoderSample(String variant, byte[] bytes, UnaryOperator<byte[]> seal, Call call) {
    this(variant, 0, bytes, seal, call);
  }

  DecoderSample(String variant, byte[] bytes, Call call) { this(variant, bytes, UnaryOperator.identity(), call); }

  DecoderSample allowing(long moreBytes) { return new DecoderSample(variant, moreBytes, bytes, seal, call); }

  /** For a call that allocates so many bytes for each pair of the input's bytes. Longer inputs are cut before their seal. */
  DecoderSample quadratic(int inputBytesMax, long bytesPerPair) {
    return new DecoderSample(variant, bytesPerPair * inputBytesMax * inputBytesMax, bytes,
        damaged -> seal.apply(Arrays.copyOf(damaged, Math.min(damaged.length, inputBytesMax))), call);
  }
}
