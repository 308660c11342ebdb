package io.vertikv.search.graph;

import java.util.concurrent.Executor;

/**
 * What the graphs need beside the store.
 *
 * @param builders   may block for minutes; they get at most one task for each graph
 * @param sizeMin    a set of so many elements gets a graph, and keeps it down to half as many
 * @param backlogMax so many vectors may wait for a graph before their writers are delayed
 */
public record GraphPorts(GraphStorage storage, Executor builders, long sizeMin, long backlogMax) {}
