package io.vertikv.proof.scale.cluster;

/**
 * The options that are the same at both sizes.
 *
 * @param seconds the length of a round
 */
record ScalePlan(int keys, int clientsPerNode, int warmUpSeconds, int seconds, int rounds) {}
