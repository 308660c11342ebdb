import { Any, ArrayContains, ILike, JsonContains, LessThan } from 'typeorm';
import { connect } from './source.js';

const nodes = await Promise.all([process.env.SECOND, process.env.THIRD].map((url) => connect(url).initialize()));
const [db, other] = nodes.map((node) => node.manager);
const show = async (result) => console.log(JSON.stringify(await result, (key, value) => (['id', 'joined'].includes(key) ? typeof value : value)));
const book = (title, n) => ({ title, cover: ['soft', 'hard'][n % 2], price: 9.5 * n, loan: `${36 * n} hours`, details: { pages: 100 * n }, languages: ['en', 'fr'].slice(0, n), tags: [{ slug: `t${n}` }] });
const titles = { select: { title: true }, order: { title: 'ASC' } };
const lock = { mode: 'pessimistic_write' };

await db.save('Author', [{ name: 'Ada', books: [book('Notes', 1), book('Engines', 2)] }, { name: 'Grace', books: [book('Compilers', 3)] }]);
await other.upsert('Author', [{ name: 'Ada' }, { name: 'Alan' }], ['name']);
await show(other.findAndCount('Book', { relations: { author: true, tags: true }, order: { title: 'ASC' }, skip: 1, take: 2 }));
for (const where of [{ details: JsonContains({ pages: 200 }) }, { languages: ArrayContains(['fr']) }, { title: ILike('%GIN%') },
  { loan: LessThan('2 days') }, { cover: LessThan('hard') }, { author: { name: Any(['Grace', 'Alan']) } }])
  await show(db.find('Book', { ...titles, where }));
await show(db.createQueryBuilder('Author', 'a').leftJoin('a.books', 'b').select(['a.name', 'avg(b.price)', 'sum(b.loan)']).groupBy('a.id').orderBy('a.name').getRawMany());
await db.transaction(async (outer) => {
  await show(outer.transaction((inner) => inner.insert('Author', { name: 'Ada' })).catch((error) => [error.code, error.detail]));
  await outer.find('Book', { ...titles, take: 1, lock });
  await show(other.transaction((own) => own.find('Book', { ...titles, lock: { ...lock, onLocked: 'skip_locked' } })));
});
await Promise.all(Array.from({ length: 10 }, (_, i) => nodes[i % 2].transaction(async (own) => {
  const notes = await own.findOne('Book', { where: { title: 'Notes' }, lock });
  await own.save('Book', { id: notes.id, stock: notes.stock + 1 });
})));
await show(db.delete('Author', { name: 'Grace' }));
await show([await db.sum('Book', 'stock'), await db.existsBy('Book', { title: 'Compilers' })]);
await Promise.all(nodes.map((node) => node.destroy()));
