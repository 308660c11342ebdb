/** The trial of power cuts in its short form. */
package io.vertikv.proof.power;
