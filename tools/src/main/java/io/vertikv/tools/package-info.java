/**
 * What operators type. {@link io.vertikv.tools.Main} is the entry point; each command is a class that reads its options
 * and hands over to the module {@code server} or to a room here: {@code ctl} (a running cluster), {@code playground}
 * (several nodes on this machine), {@code bench} (load). {@code dist} makes the distribution.
 */
package io.vertikv.tools;
