/** The commands that write copied data: REPLAY and the restoring of a large value in parts. */
package io.vertikv.resp.replay;
