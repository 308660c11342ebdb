/**
 * Serves peers that are far behind from the log on disk, and tells their stores what they lack. Read
 * {@link io.vertikv.store.group.catchup.Backlogs} (one group), {@link io.vertikv.store.group.catchup.CatchUpLane} (all groups of a loop, for
 * one store), then {@link io.vertikv.store.group.catchup.CatchUpReports}.
 */
package io.vertikv.store.group.catchup;
