/** The trial of imports, backups, restores and standbys: what they cost, and which faults they survive. */
package io.vertikv.proof.copies;
