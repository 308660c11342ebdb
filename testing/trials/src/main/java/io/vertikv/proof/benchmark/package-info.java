/**
 * {@code trial compare}: this build beside Valkey, Redis and Kvrocks, or beside another build. {@link io.vertikv.proof.benchmark.BenchmarkParts}
 * lists what is measured, {@link io.vertikv.proof.benchmark.ProductionRun} runs the part production, and
 * docs/reference/performance.md explains the method.
 */
package io.vertikv.proof.benchmark;
