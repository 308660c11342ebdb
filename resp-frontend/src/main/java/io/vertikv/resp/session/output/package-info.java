/**
 * Replies on their way to the socket, in the order of their commands and in bounded memory. Begin with
 * {@code ReplyWriter}.
 */
package io.vertikv.resp.session.output;
