/**
 * Dictionaries of suggestions for autocompletion, as in Redis' search module: FT.SUGADD, FT.SUGGET, FT.SUGDEL and
 * FT.SUGLEN. A dictionary is an ordinary key, and needs no search index.
 */
package io.vertikv.redis.suggest;
