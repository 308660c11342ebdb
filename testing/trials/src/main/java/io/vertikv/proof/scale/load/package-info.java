/**
 * The clients of {@code trial scale regions} and {@code trial scale nodes}. Unlike {@code vertikv bench} they check each value that
 * they read, and can follow the slot map. {@link io.vertikv.proof.scale.load.RequestLoad} runs many of
 * {@link io.vertikv.proof.scale.load.CheckedClient}, which compare replies with {@link io.vertikv.proof.scale.load.WrittenKeys}.
 */
package io.vertikv.proof.scale.load;
