/** Divides text into words and tags as Redis does, finds stems, and marks the words of a query in a text. */
package io.vertikv.search.text;
