/**
 * What searches share, whatever index they read: the best hits, the statistics behind scores, and the search of documents in the heap, one
 * by one.
 */
package io.vertikv.search.match;
