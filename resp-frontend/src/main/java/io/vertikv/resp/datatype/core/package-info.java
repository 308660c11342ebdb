/** The six types of Redis itself. Their storage is in {@code resp.type}, and their commands are in {@code resp.command}. */
package io.vertikv.resp.datatype.core;
