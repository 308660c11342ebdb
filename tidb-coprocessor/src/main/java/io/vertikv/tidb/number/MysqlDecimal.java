package io.vertikv.tidb.number;

import java.math.BigDecimal;

/** A DECIMAL. */
public record MysqlDecimal(BigDecimal value) {}
