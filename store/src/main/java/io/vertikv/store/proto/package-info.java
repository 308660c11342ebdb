/** Protocol Buffers by field numbers, which are all that the wire has. Nothing here knows a message of TiKV. */
package io.vertikv.store.proto;
