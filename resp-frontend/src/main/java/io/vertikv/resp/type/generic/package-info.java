/** What works on a value of any type: copying it, measuring it, and removing it when it has expired. */
package io.vertikv.resp.type.generic;
