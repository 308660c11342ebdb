/**
 * The language of APPLY, FILTER and the FILTER of FT.CREATE. A {@link io.vertikv.search.expression.SearchExpression} computes a
 * {@link io.vertikv.search.expression.RowValue} from the properties of one row.
 */
package io.vertikv.search.expression;
