/** Backups of a running cluster, and the way back from them. Start at {@link io.vertikv.tools.backup.BackupCommand}. */
package io.vertikv.tools.backup;
