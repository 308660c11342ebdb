/**
 * Backups and restores as jobs of the cluster.
 *
 * <p>The {@link io.vertikv.transfer.job.JobBoard} is a record that all nodes have, with the present job and the last ones. One node
 * claims the job ({@code JobWatch}), and runs the same code as the command line ({@code JobCoordinator}). Where that code moves data,
 * the coordinator cuts the work into units for all nodes ({@code UnitDispatcher}, {@code JobWorker}). It appends its decisions and
 * the finished units to the {@code JobJournal}, from which any other node goes on.
 */
package io.vertikv.transfer.job;
