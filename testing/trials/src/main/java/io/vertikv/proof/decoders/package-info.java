/**
 * The trial that gives damaged bytes to each of our decoders, in its own process. {@code TestedDecoder} describes a decoder,
 * {@code SampleDamage} makes its inputs, and {@code DecoderJudge} decides whether it has handled them.
 */
package io.vertikv.proof.decoders;
