/** The definitions of search indexes in RDB files. Start at {@link io.vertikv.redis.index.rdb.RdbIndexForm}. */
package io.vertikv.redis.index.rdb;
