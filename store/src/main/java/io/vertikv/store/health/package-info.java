/** What a store knows of its own health and of the other stores': probes, clocks, stalls and slowness. */
package io.vertikv.store.health;
