/**
 * FT.HYBRID. Each store sends its best documents for a text query and for a vector. The client's node cuts both rankings, combines them, and
 * runs the steps of {@code search.pipeline}.
 */
package io.vertikv.search.hybrid;
