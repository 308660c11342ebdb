/** Streams with their groups. Start at {@link io.vertikv.resp.type.stream.RedisStream}. */
package io.vertikv.resp.type.stream;
