/**
 * What one heavy client does to a node with little memory, and to another client. Read {@link io.vertikv.tools.pause.Scenario} (what is asked), then
 * {@link io.vertikv.tools.pause.PauseTrial}.
 */
package io.vertikv.tools.pause;
