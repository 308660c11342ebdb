/** What the front end asks of the stores for the change feed ({@code StoreFeeds}): pages of changes, for all keys or a share of them. */
package io.vertikv.resp.feed;
