/** Tests of process ids and signals, with a loop and a transport that the test drives. */
package io.vertikv.resp.signal;
