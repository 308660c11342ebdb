/** What goes wrong in a run: faults drawn from the seed, and mutations of the code that the checks must notice. */
package io.vertikv.proof.sim.fault;
