/**
 * Commands on their way to the regions. An {@code …Operation} is the session's half; a {@code …Run} is the half at the
 * leader, which may be on another node ({@code OperationRun}). {@code KeyspaceWalk} runs a command in all regions.
 */
package io.vertikv.resp.session.operation;
