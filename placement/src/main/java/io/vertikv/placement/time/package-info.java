/** The format of timestamps, which {@code tso} gives out. */
package io.vertikv.placement.time;
