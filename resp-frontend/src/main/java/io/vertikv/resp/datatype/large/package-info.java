/** Copies and stored unions of any size. Start at {@link io.vertikv.resp.datatype.large.ValueCopy}. */
package io.vertikv.resp.datatype.large;
