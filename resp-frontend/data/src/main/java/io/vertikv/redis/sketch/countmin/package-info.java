/** Count-min sketches (Cormode and Muthukrishnan, 2005), with the hash and the counters of Redis, so that all answers are equal. */
package io.vertikv.redis.sketch.countmin;
