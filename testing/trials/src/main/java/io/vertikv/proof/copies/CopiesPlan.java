package io.vertikv.proof.copies;

import io.vertikv.proof.run.Shape;

/**
 * The options that several parts share.
 *
 * @param seconds the length of a timed load
 */
record CopiesPlan(Shape shape, int megabytes, int regions, int seconds) {}
