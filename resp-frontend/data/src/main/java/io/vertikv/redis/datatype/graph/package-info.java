/**
 * Connects a data type that holds vectors with a store's graphs for approximate search, without either knowing the
 * other. A graph is a cache: a command checks all that it gives against the rows of its own transaction.
 */
package io.vertikv.redis.datatype.graph;
