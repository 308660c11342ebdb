/** The data for those who copy it: snapshots, the feed of changes, and the commands that take both in. Start at {@link io.vertikv.resp.change.CopyCommands}. */
package io.vertikv.resp.change;
