// node redis-om.mjs NAME ADDRESS…: Redis OM's repositories of hashes and JSON. One client writes, another reads.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { createClient } from 'redis';
import { EntityId, Repository, Schema } from 'redis-om';

const [name, ...addresses] = process.argv.slice(2);
const clients = await Promise.all([0, -1].map((at) => createClient({ url: `redis://${addresses.at(at)}` }).connect()));
const fields = {
  artist: { type: 'string' }, title: { type: 'text' }, year: { type: 'number', sortable: true },
  genres: { type: 'string[]' }, live: { type: 'boolean' }, bought: { type: 'date' }, studio: { type: 'point' },
};
const albums = [
  ['The Oaks', 'Running Rivers', 1984, ['rock', 'folk'], false, -0.18, 51.53],
  ['The Oaks', 'A River at Night', 1990, ['folk'], true, 13.38, 52.51],
  ['Mr. X-Ray', 'Butterflies', 2005, ['hip hop'], false, -74.0, 40.73],
].map(([artist, title, year, genres, live, longitude, latitude]) => (
  { artist, title, year, genres, live, bought: new Date(`${year + 1}-01-01`), studio: { longitude, latitude } }));

async function years(search, expected) {
  assert.deepEqual((await search.sortAscending('year').return.all()).map((album) => album.year), expected, search.query);
}

for (const dataStructure of ['HASH', 'JSON']) {
  const repository = (schema) => (client) => new Repository(new Schema(`${name}-${dataStructure}`, schema, { dataStructure }), client);
  const [writer, reader] = clients.map(repository(fields));
  // A changed schema makes the library drop the index and create it again.
  await repository({ artist: fields.artist })(clients[0]).createIndex();
  await writer.createIndex();
  await reader.createIndex();
  const saved = await Promise.all(albums.map((album) => writer.save(album)));
  await years(reader.search().where('artist').equals('Mr. X-Ray'), [2005]);
  await years(reader.search().where('title').matches('river'), [1984, 1990]);
  await years(reader.search().where('title').matchesExactly('running rivers'), [1984]);
  await years(reader.search().where('title').matches('buterflies', { fuzzyMatching: true }), [2005]);
  await years(reader.search().where('genres').containsOneOf('rock', 'hip hop'), [1984, 2005]);
  await years(reader.search().where('live').true().or('year').greaterThan(2000), [1990, 2005]);
  await years(reader.search().where('year').between(1980, 1995).and('genres').does.not.contain('rock'), [1990]);
  await years(reader.search().where('bought').before(new Date('1990-01-01')), [1984]);
  await years(reader.search().where('studio').inRadius((circle) => circle.origin(13.4, 52.5).radius(10).kilometers), [1990]);
  assert.deepEqual((await reader.search().return.max('year')).genres, ['hip hop']);
  await writer.save({ ...saved[0], year: 2020 });
  await writer.remove(saved[1][EntityId]);
  await years(reader.search(), [2005, 2020]);
  assert.equal(await reader.search().where('artist').equals('The Oaks').return.count(), 1);
  await writer.dropIndex();
  await reader.dropIndex();
}
await Promise.all(clients.map((client) => client.quit()));
console.log(`${createRequire(import.meta.url)('redis-om/package.json').version}: a changed schema, and queries of all field types on hashes and JSON`);
