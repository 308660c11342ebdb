/** Measures how a single node uses several processors. The package {@code cluster} measures clusters. Linux only. */
package io.vertikv.proof.scale;
