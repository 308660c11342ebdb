/**
 * The store of a node: its disk, its wire, its replicas and its part in placement. Begin with {@code StoreService}.
 */
package io.vertikv.server.store;
