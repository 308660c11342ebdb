/** Raw keys: a plain ordered map outside of all databases. */
package io.vertikv.redis.type.raw;
