/** A quarter of a minute of {@code vertikv memory-test} with every build. */
package io.vertikv.proof.memory;
