/** Streams beside plain twins, and their bytes. */
package io.vertikv.resp.type.stream;
