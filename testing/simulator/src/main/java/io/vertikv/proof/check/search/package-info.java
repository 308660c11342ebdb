/** Writers and searchers at all nodes, with a check of each reply. Start at {@code SearchWorkload}. */
package io.vertikv.proof.check.search;
