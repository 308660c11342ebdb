/**
 * From committed entries to the engine, on every replica. Begin with {@code RegionApplier}, which hands each entry to {@code WriteApplier}
 * or {@code ShapeApplier}. Those work on these parts:
 *
 * <ul>
 * <li>{@code AppliedState} and {@code AppliedShape}: the applied index, the counters and floors; the range and the epoch
 * <li>{@code AppliedRequests}: the outcomes of requests that may be sent again
 * <li>{@code AppliedReminders}: the index of due times
 * <li>{@code VersionKeeper} and {@code ChangeRecorder} add to the history, and {@code HistoryTrimmer} deletes from it. {@code HistoryHolds}
 * decides what must stay.
 * <li>{@code RowListeners}: the parts of the store that follow changes of rows
 * </ul>
 */
package io.vertikv.txn.region.apply;
