/**
 * Bloom and Cuckoo filters, with the hashes and the layout of Redis 8, so that answers are equal and filters can be copied both ways.
 *
 * <p>A {@link io.vertikv.redis.filter.StoredFilter} is a {@link io.vertikv.redis.filter.FilterShape} in the key's header, and the
 * {@link io.vertikv.redis.datatype.sparse.SparseBytes} of its layers, which Redis calls sub-filters. {@link io.vertikv.redis.filter.BloomFilter} and
 * {@link io.vertikv.redis.filter.CuckooFilter} are the algorithms. {@link io.vertikv.redis.filter.FilterType} connects both to backups and replication.
 */
package io.vertikv.redis.filter;
