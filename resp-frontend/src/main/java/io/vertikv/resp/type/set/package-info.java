/** Sets and their algebra. Begin with {@code RedisSet}. */
package io.vertikv.resp.type.set;
