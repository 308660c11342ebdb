/** Reads keys of many regions with one request for each store, without the regions' queues. */
package io.vertikv.txn.route.quiet;
