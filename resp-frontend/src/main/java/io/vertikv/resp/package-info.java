/**
 * Redis on top of the transactions. The packages form layers, which the module's README lists.
 * Commands know neither the bytes of keys nor those of the protocol; types do not know RESP.
 */
package io.vertikv.resp;
