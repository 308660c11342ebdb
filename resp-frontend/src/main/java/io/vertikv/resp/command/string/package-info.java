/** Commands on strings, counters and bits. */
package io.vertikv.resp.command.string;
