/**
 * Timestamps: {@link io.vertikv.placement.time.Timestamps} (what one is made of),
 * {@link io.vertikv.placement.tso.TimestampOracle} (gives them out, pure),
 * {@link io.vertikv.placement.tso.PlacementGroup} (its replicated window, and who may give any out).
 *
 * <p>Between stores: {@link io.vertikv.placement.tso.TimestampClient} (the rule of real time is explained there),
 * {@link io.vertikv.placement.tso.TimestampServer}, {@code TimestampWire}, {@link io.vertikv.placement.tso.OracleTransport}.
 * For the store that hosts the group:
 * {@link io.vertikv.placement.tso.PlacementRaft}, {@link io.vertikv.placement.tso.PlacementSnapshotSource}.
 *
 * <p>Nothing here knows regions' data, commands or sockets.
 */
package io.vertikv.placement.tso;
