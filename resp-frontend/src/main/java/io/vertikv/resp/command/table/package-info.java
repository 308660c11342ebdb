/**
 * The whole command table: the rows of all families ({@code DataCommands}) and of the commands that a session answers, and the
 * form in which a node dispatches by them ({@code BoundCommands}).
 */
package io.vertikv.resp.command.table;
