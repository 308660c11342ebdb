import { sql } from 'drizzle-orm';
import * as pg from 'drizzle-orm/pg-core';

export const stock = pg.pgSchema('stock');
export const tickets = pg.pgSequence('tickets', { startWith: 100, increment: 5, maxValue: 100000, cycle: true });
export const binding = pg.pgEnum('binding', process.env.WIDE ? ['paper', 'leather', 'cloth'] : ['paper', 'cloth']);
export const wear = stock.enum('wear', ['new', 'used']);

export const authors = pg.pgTable('authors', {
  id: pg.serial().primaryKey(),
  name: pg.varchar({ length: 80 }).notNull().unique(),
  country: pg.char({ length: 2 }).default('NZ'),
  born: pg.date().default('1970-01-01'),
  active: pg.boolean().notNull().default(true),
  token: pg.uuid().defaultRandom(),
});

export const books = pg.pgTable('books', {
  id: pg.bigint({ mode: 'number' }).primaryKey().generatedAlwaysAsIdentity(),
  author: pg.integer().notNull().references(() => authors.id, { onDelete: 'cascade', onUpdate: 'restrict' }),
  title: pg.text().notNull().default('untitled'),
  price: pg.numeric({ precision: 8, scale: 2 }).default('9.99'),
  gross: pg.numeric().generatedAlwaysAs(sql`price * 1.15`),
  pages: process.env.WIDE ? pg.integer().default(1) : pg.smallint().default(1),
  weight: pg.real(),
  rating: pg.doublePrecision().default(2.5),
  opens: pg.time(),
  printed: pg.timestamp({ precision: 3 }),
  added: pg.timestamp({ withTimezone: true }).defaultNow(),
  sold: pg.timestamp({ withTimezone: true }),
  loan: pg.interval().default('14 days'),
  notes: pg.json(),
  details: pg.jsonb().default({ pages: 1 }),
  tags: pg.text().array().default(['new']),
  sizes: pg.integer().array(),
  bound: binding().notNull().default('paper'),
  offered: binding().array(),
  ...(process.env.WIDE && { copies: pg.integer().notNull().default(0) }),
}, (table) => [
  pg.check('priced', sql`${table.price} >= 0`),
  pg.unique('one_title').on(table.author, table.title),
  // One type in both columns: `pull` gives each column any one of the index's operator classes.
  pg.index('newest').on(table.added.desc(), table.sold),
  pg.uniqueIndex('by_weight').on(table.weight),
]);

export const shelves = stock.table('shelves', {
  room: pg.smallint().notNull(),
  place: pg.integer().notNull(),
  wear: wear(),
  book: pg.bigint({ mode: 'number' }).references(() => books.id, { onDelete: 'set null' }),
}, (table) => [pg.primaryKey({ columns: [table.room, table.place] })]);

export const offers = pg.pgView('offers').as((query) => query.select({ title: books.title, price: books.price }).from(books).where(sql`${books.price} < 20`));
