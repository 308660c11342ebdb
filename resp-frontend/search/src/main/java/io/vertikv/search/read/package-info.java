/**
 * What every command that reads an index is made of: a {@link io.vertikv.search.read.ReadCommand}. Each store runs its
 * {@link io.vertikv.search.read.IndexRead} on the ranges that it leads, and the client's node merges the parts.
 */
package io.vertikv.search.read;
