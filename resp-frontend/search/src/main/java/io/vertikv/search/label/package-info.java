/**
 * The built-in index of the labels of time series: {@link io.vertikv.search.label.LabelIndex} has its definition, and
 * says which rows concern it. Used by {@code search.document} and {@code search.store}, which keep that index like any
 * other, and by the queries in {@code search.series}.
 */
package io.vertikv.search.label;
