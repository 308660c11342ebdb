package io.vertikv.proof.differential.trial;

import io.vertikv.proof.generate.TestedType;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * What a differential test is to do.
 *
 * @param seed of the first round; each next one has the next seed
 * @param rounds at most
 * @param observedRounds so many of the first seeds on each set of nodes are also played with observers
 * @param seconds after which no round begins
 * @param redis a server that may be emptied; otherwise an installed one is started
 * @param goesOn after a difference, too; each command is then reported once
 * @param newer only what Redis has learnt since 7.2
 * @param types of what is newer, only these module types; empty: all that the Redis has
 */
public record DifferentialPlan(long seed, long rounds, int observedRounds, long seconds,
    Optional<InetSocketAddress> redis,
    boolean goesOn, boolean newer, List<TestedType> types) {}
