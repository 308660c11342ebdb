/** Generates rounds, commands, arguments and scripts from a seed. */
package io.vertikv.proof.differential.generate;
