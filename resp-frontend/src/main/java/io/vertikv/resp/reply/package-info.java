/** What a command answers, as values: {@link io.vertikv.resp.reply.RespReply}. No bytes of the protocol here. */
package io.vertikv.resp.reply;
