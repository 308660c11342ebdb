// node langchain.mjs NAME ADDRESS…: the vector stores of LangChain.js. One client writes, another reads.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { FluentRedisVectorStore, Num, RedisVectorStore, Tag } from '@langchain/redis';
import { createClient } from 'redis';

const [name, ...addresses] = process.argv.slice(2);
const clients = await Promise.all([0, -1].map((at) => createClient({ url: `redis://${addresses.at(at)}` }).connect()));
const wordCounts = (text) => ['cat', 'dog', 'ship'].map((word) => text.split(word).length - 0.99);
const embeddings = { embedQuery: async (text) => wordCounts(text), embedDocuments: async (texts) => texts.map(wordCounts) };
const documents = ['a cat', 'a cat and a dog', 'a dog', 'a ship'].map((pageContent, at) => (
  { pageContent, metadata: { kind: at < 3 ? 'pet' : 'thing', year: 2000 + at, note: at < 3 ? 'it eats food' : 'it floats well' } }));
const texts = async (found) => (await found).map((document) => document.pageContent);

async function store(Store, options, filter) {
  const [writer, reader] = clients.map((redisClient) => new Store(embeddings, { redisClient, indexName: `${name}-${Store.name}`, ...options }));
  // RedisVectorStore numbers its keys by the count in FT.INFO, so a stale count would overwrite a document.
  for (const [at, document] of documents.entries()) await [writer, reader][at % 2].addDocuments([document]);
  assert.equal((await writer.similaritySearch('cat', 10)).length, documents.length);
  const scored = await reader.similaritySearchWithScore('cat', 2);
  assert.deepEqual(scored.map(([document, score]) => [document.pageContent, Math.abs(score).toFixed(2), document.metadata.year]),
    [['a cat', '0.00', 2000], ['a cat and a dog', '0.29', 2001]]);
  assert.deepEqual(await texts(reader.similaritySearch('cat', 4, filter)), ['a ship']);
  await writer.delete({ deleteAll: true });
  assert.equal(await reader.dropIndex(), false);
}

await store(RedisVectorStore, {}, ['floats']);
await store(FluentRedisVectorStore, { customSchema: [{ name: 'kind', type: 'tag' }, { name: 'year', type: 'numeric' }, { name: 'note', type: 'text' }] },
  Tag('kind').eq('thing').and(Num('year').gt(2001)));
await Promise.all(clients.map((client) => client.quit()));
console.log(`${createRequire(import.meta.url)('@langchain/redis/package.json').version}: both vector stores, with filters`);
