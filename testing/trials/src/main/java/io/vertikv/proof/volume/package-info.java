/**
 * The measurement of one node that has much more data than memory. Read {@link VolumeTrial} (the order of the parts), {@link LoadStep} and
 * {@link VolumeProbes} (what is measured), and {@link VolumeReport} (floors and goals). Needs Linux, because the costs are read from /proc.
 */
package io.vertikv.proof.volume;
