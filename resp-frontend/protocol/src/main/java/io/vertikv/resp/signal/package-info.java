/** The process ids of SQL's sessions, and the requests that cancel or end a session at any node. */
package io.vertikv.resp.signal;
