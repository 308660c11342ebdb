/** The port through which SQL reaches raw keys and named locks, and its implementation over the Java client. */
package io.vertikv.sql.storage;
