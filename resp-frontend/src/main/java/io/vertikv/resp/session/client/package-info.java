/** Who is connected: the registry, what CLIENT tells of each, and what each has subscribed to, watches or tracks. */
package io.vertikv.resp.session.client;
