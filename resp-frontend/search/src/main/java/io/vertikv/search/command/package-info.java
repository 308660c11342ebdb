/**
 * The commands FT.*. One that reads an index is a {@link io.vertikv.search.command.ReadCommand}: each store runs its
 * {@link io.vertikv.search.command.IndexRead} on the ranges that it leads, and the client's node merges the parts.
 * {@link io.vertikv.search.command.SearchCommands} lists all commands.
 */
package io.vertikv.search.command;
