/** The commands {@code backup} and {@code restore}, and S3 as a storage. Start at {@link io.vertikv.tools.backup.BackupCommand}. */
package io.vertikv.tools.backup;
