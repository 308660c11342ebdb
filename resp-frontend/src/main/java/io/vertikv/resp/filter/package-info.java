/**
 * Bloom and Cuckoo filters, with the hashes and the layout of Redis 8, so that answers are equal and filters can be copied both ways.
 *
 * <p>A {@link io.vertikv.resp.filter.StoredFilter} is a {@link io.vertikv.resp.filter.FilterShape} in the key's header, and the
 * {@link io.vertikv.resp.filter.FilterBytes} of its layers, which Redis calls sub-filters. {@link io.vertikv.resp.filter.BloomFilter} and
 * {@link io.vertikv.resp.filter.CuckooFilter} are the algorithms. {@link io.vertikv.resp.filter.FilterType} connects both to backups and replication.
 */
package io.vertikv.resp.filter;
