package io.vertikv.resp.command;

/**
 * For whom a script runs, where he may not do everything. It travels with the script: the leader may not have heard of him yet.
 *
 * @param client  its line of CLIENT LIST; nodes before cluster version 6 send only the address
 * @param encoded the user with his rules
 */
public record Caller(String client, byte[] encoded) {}
