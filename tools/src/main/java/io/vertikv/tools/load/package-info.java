/** The command {@code import}, and the options and exit codes that it shares with those of backups. */
package io.vertikv.tools.load;
