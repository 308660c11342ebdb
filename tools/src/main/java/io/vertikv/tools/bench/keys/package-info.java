/** Which keys a benchmark asks for, evenly or skewed. */
package io.vertikv.tools.bench.keys;
