/**
 * The definitions of search indexes. They are data: each database has one {@link io.vertikv.redis.index.IndexCatalog} in a row behind its
 * keys, so a flush drops the indexes, SWAPDB moves them, and copies get them as commands ({@link io.vertikv.redis.index.CatalogCommands}).
 *
 * <p>Read {@link io.vertikv.redis.index.IndexSpec} first. The indexes themselves are in the module {@code search}.
 */
package io.vertikv.redis.index;
