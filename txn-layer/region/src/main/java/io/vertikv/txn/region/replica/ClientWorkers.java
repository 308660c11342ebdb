package io.vertikv.txn.region.replica;

import io.vertikv.txn.region.execute.ColdReads;
import java.util.concurrent.Executor;

/**
 * The threads that do a store's blocking work for clients. Each kind has its own, so that none waits behind a slower kind.
 *
 * @param commands for scans of rows that are not in memory, long commands, and reads of applied or past state
 * @param scripts  for slow scripts in one region
 */
public record ClientWorkers(ColdReads coldReads, Executor commands, Executor scripts) {}
