/**
 * The way in for the node's own SQL layer. Commands and replies pass as values, to sessions like any other, so that rights, limits and
 * metrics are implemented once.
 */
package io.vertikv.resp.sql;
