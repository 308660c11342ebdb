/** The folder of segment files as a port, and the one on a file system. */
package io.vertikv.store.raftlog.device;
