/**
 * The change feed between stores: each store resolves a timestamp for the regions that it leads and merges their logs ({@code FeedServer}),
 * and the consumer's node proves that the answers cover all keys. Start at {@code FeedSurvey}.
 */
package io.vertikv.resp.feed.store;
