/**
 * The commit of a transaction whose regions one store leads: one entry in each region, and no records. Read {@link JointCommit} first. On a single node
 * the entries are one atomic append, and in a cluster a {@link ProvisionalCommit} decides about them.
 */
package io.vertikv.txn.coordinate.joint;
