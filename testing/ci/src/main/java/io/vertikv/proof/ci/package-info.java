/**
 * Decides what a run of CI checks. The scripts in {@code .ci} call {@link Planner}, and run the builds themselves. Read {@link CiCheck},
 * then {@link Catalog} (what there is), {@link ChangeTable} (what a change calls for) and {@link Budget} (what else fits).
 */
package io.vertikv.proof.ci;
