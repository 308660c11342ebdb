/** LISTEN and NOTIFY: a transaction writes its notifications as keys, and the servers with listeners read them from a log. */
package io.vertikv.sql.notify;
