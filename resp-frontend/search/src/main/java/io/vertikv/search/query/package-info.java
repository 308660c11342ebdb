/**
 * The query language. {@link io.vertikv.search.query.SearchParser} turns a query and its {@link io.vertikv.search.query.QueryOptions} into a
 * {@link io.vertikv.search.query.SearchQuery}, in which fields, parameters and stems are resolved.
 */
package io.vertikv.search.query;
