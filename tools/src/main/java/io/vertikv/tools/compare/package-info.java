/** Compares the data of two servers. Start at {@link io.vertikv.tools.compare.KeyComparison}. */
package io.vertikv.tools.compare;
