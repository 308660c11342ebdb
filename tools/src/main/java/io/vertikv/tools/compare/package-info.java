/** The command {@code compare}. */
package io.vertikv.tools.compare;
