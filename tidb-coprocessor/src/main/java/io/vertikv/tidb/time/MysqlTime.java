package io.vertikv.tidb.time;

import io.vertikv.tidb.type.MysqlType;

/** A DATE, DATETIME or TIMESTAMP, in the statement's time zone. */
public record MysqlTime(long packed, MysqlType type, int decimals) {}
