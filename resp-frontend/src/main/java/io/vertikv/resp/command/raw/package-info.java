/** The commands on raw keys. */
package io.vertikv.resp.command.raw;
