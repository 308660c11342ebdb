/** SQL in the simulator: processes with real sessions, whose threads run one at a time in virtual time. */
package io.vertikv.proof.sim.sql;
