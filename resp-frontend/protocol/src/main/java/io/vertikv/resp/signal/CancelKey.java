package io.vertikv.resp.signal;

/** What a client of SQL gets at its login, and gives in a CancelRequest. */
public record CancelKey(int process, int secret) {}
