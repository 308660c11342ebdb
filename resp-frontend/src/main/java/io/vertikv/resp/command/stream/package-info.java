/** Commands on streams and their groups. */
package io.vertikv.resp.command.stream;
