/**
 * From the rows of a key to what an index holds of it ({@link io.vertikv.search.document.DocumentReader}), and to the fields of a reply
 * ({@link io.vertikv.search.document.KeyContents}).
 */
package io.vertikv.search.document;
