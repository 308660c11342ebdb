/**
 * Measures how costs grow with a cluster: {@link io.vertikv.proof.scale.cluster.RegionScale} with its regions, and
 * {@link io.vertikv.proof.scale.cluster.NodeScale} with its nodes. Each runs a
 * {@link io.vertikv.proof.scale.cluster.MeasuredCluster} at two sizes. {@link io.vertikv.proof.scale.cluster.ScaleCost} lists the
 * costs with their floors and goals, and docs/reference/performance.md explains the method. Linux only.
 */
package io.vertikv.proof.scale.cluster;
