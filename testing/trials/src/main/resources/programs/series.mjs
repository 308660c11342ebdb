// node series.mjs NAME ADDRESS…: node-redis' own calls for time series and sketches. One client writes, another reads.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { createClient } from 'redis';

const [run, ...addresses] = process.argv.slice(2);
const ROOMS = ['hall', 'kitchen', 'cellar'];
const SAMPLES = 600;
const samples = (...pairs) => pairs.map(([timestamp, value]) => ({ timestamp, value }));

async function series(writer, reader, name) {
  const keys = ROOMS.map((room) => `${name}:${room}`);
  const sums = `${name}:sums`;
  const house = `house=${name}`;
  await Promise.all(keys.map((key, i) => writer.ts.create(key, { LABELS: { house: name, room: ROOMS[i] } })));
  await writer.ts.create(sums);
  await writer.ts.createRule(keys[0], sums, 'SUM', 1000);
  // The client pipelines the commands of one tick.
  const adds = Array.from({ length: SAMPLES }, (_, i) => keys.map((key, room) => writer.ts.add(key, i * 10, room + 1)));
  assert.deepEqual(await writer.ts.get(sums), { timestamp: 4000, value: 100 });
  await Promise.all(adds.flat());
  await writer.multi().ts.add(keys[0], 5, 7).ts.mAdd([{ key: keys[1], timestamp: 5, value: 2 }]).exec();
  assert.deepEqual(await reader.ts.range(sums, '-', '+', { COUNT: 2 }), samples([0, 107], [1000, 100]));
  assert.deepEqual(await reader.ts.get(sums, { LATEST: true }), { timestamp: 5000, value: 100 });
  assert.deepEqual(await reader.ts.revRange(keys[1], '-', '+', { AGGREGATION: { type: 'AVG', timeBucket: 3000 } }),
    samples([3000, 2], [0, 2]));
  assert.equal(await writer.ts.del(keys[0], 1, 9), 1);
  assert.deepEqual([...await reader.ts.queryIndex(house)].sort(), [...keys].sort());
  const newest = await reader.ts.mGetWithLabels([house, 'room=cellar']);
  assert.deepEqual(newest[keys[2]].sample, { timestamp: 5990, value: 3 });
  assert.equal(newest[keys[2]].labels.room, 'cellar');
  const grouped = await reader.ts.mRangeGroupBy('-', '+', house, { label: 'house', REDUCE: 'SUM' },
    { AGGREGATION: { type: 'MAX', timeBucket: 3000 } });
  assert.deepEqual(grouped[house].samples, samples([0, 6], [3000, 6]));
  await writer.ts.alter(keys[2], { LABELS: { house: 'another' } });
  assert.equal(Object.keys(await reader.ts.mRevRange('-', '+', house, { COUNT: 1 })).length, 2);
  await writer.ts.incrBy(keys[1], 5, { TIMESTAMP: 6000 });
  assert.deepEqual(await reader.ts.get(keys[1]), { timestamp: 6000, value: 7 });
  assert.equal((await reader.ts.info(keys[0])).totalSamples, SAMPLES);
  await writer.ts.deleteRule(keys[0], sums);
}

async function sketches(writer, reader, name) {
  for (const part of 'abc') await writer.cms.initByDim(`${name}:cms-${part}`, 2000, 5);
  assert.deepEqual(await writer.cms.incrBy(`${name}:cms-a`, [{ item: 'x', incrementBy: 5 }, { item: 'y', incrementBy: 3 }]), [5, 3]);
  await writer.cms.incrBy(`${name}:cms-b`, { item: 'x', incrementBy: 1 });
  await writer.cms.merge(`${name}:cms-c`, [{ name: `${name}:cms-a`, weight: 1 }, { name: `${name}:cms-b`, weight: 10 }]);
  assert.deepEqual(await reader.cms.query(`${name}:cms-c`, ['x', 'y', 'z']), [15, 3, 0]);
  assert.equal((await reader.cms.info(`${name}:cms-c`)).count, 18);

  await writer.topK.reserve(`${name}:top`, 2, { width: 500, depth: 4, decay: 0.9 });
  await writer.topK.add(`${name}:top`, ['x', 'y', 'x']);
  assert.deepEqual(await writer.topK.incrBy(`${name}:top`, { item: 'z', incrementBy: 9 }), ['y']);
  assert.deepEqual(await reader.topK.listWithCount(`${name}:top`), [{ item: 'z', count: 9 }, { item: 'x', count: 2 }]);
  assert.deepEqual(await reader.topK.query(`${name}:top`, ['x', 'y']), [true, false]);
  assert.equal((await reader.topK.info(`${name}:top`)).decay, 0.9);

  for (const [part, first] of [['a', 1], ['b', 5001]]) {
    await writer.tDigest.create(`${name}:digest-${part}`, { COMPRESSION: 100 });
    await writer.tDigest.add(`${name}:digest-${part}`, Array.from({ length: 5000 }, (_, i) => first + i));
  }
  await writer.tDigest.merge(`${name}:digest`, [`${name}:digest-a`, `${name}:digest-b`]);
  assert.equal(await reader.tDigest.max(`${name}:digest`), 10000);
  assert.deepEqual((await reader.tDigest.quantile(`${name}:digest`, [0.5, 0.9])).map((each) => Math.round(each / 1000)), [5, 9]);
  assert.equal((await reader.tDigest.info(`${name}:digest`)).Observations, 10000);
}

for (const RESP of [2, 3]) {
  const clients = await Promise.all([addresses[0], addresses.at(-1)]
    .map((address) => createClient({ url: `redis://${address}`, RESP }).connect()));
  await series(...clients, `${run}-${RESP}`);
  await sketches(...clients, `${run}-${RESP}`);
  await Promise.all(clients.map((client) => client.close()));
}
console.log(`${createRequire(import.meta.url)('redis/package.json').version}: time series, count-min, Top-K and t-digest in RESP2 and RESP3`);
