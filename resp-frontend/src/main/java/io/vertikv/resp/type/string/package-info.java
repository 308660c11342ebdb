/** Strings, also read as bits and as integers of any width. Begin with {@code RedisString}. */
package io.vertikv.resp.type.string;
