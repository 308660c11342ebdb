/** The folders of snapshots in memory, on a disk that forgets what was not synced. */
package io.vertikv.proof.doubles.snapshot;
