/**
 * The resolved timestamp, at which TiDB runs its bounded stale reads. Start at {@link io.vertikv.tikv.resolved.OldestLockSurvey}.
 */
package io.vertikv.tikv.resolved;
