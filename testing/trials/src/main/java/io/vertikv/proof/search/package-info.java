/** What the trials of search share, and the trial of an index that is larger than its node's memory. */
package io.vertikv.proof.search;
