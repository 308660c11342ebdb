/** Writers and searchers of indexes and of a vector set, and the check of each answer against the writes. */
package io.vertikv.proof.chaos.search;
