/** How Raft's entries are kept in the shared log. Begin with {@code EntryCodec}. */
package io.vertikv.store.group.entry;
