/** Brings files into a running cluster. Start at {@link io.vertikv.tools.load.ImportCommand}. */
package io.vertikv.tools.load;
