/**
 * Operations between stores: what travels, and the leader's side that runs it. Begin with {@code OperationServer}.
 */
package io.vertikv.txn.route.remote;
