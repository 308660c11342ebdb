package io.vertikv.tidb.time;

/** A TIME. */
public record MysqlDuration(long nanos, int decimals) {}
