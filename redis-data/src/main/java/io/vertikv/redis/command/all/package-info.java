/** The rows of all families of commands on data, in one table. */
package io.vertikv.redis.command.all;
