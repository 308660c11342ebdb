/** The folders of snapshots as a port, and those on a file system. */
package io.vertikv.store.snapshot.device;
