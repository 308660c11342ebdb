/** The commands FT.*. {@link io.vertikv.search.command.SearchCommands} lists all commands of this module. */
package io.vertikv.search.command;
