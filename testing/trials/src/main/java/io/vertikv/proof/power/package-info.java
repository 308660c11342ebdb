/** {@code vertikv trial power-cuts}: real nodes lose their unsynced writes under load, and must keep every acknowledged one. */
package io.vertikv.proof.power;
